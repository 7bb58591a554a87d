//! The files that a teacher gives for marking: single ones, and those in a zip archive, which is unpacked in memory.

use std::collections::{BTreeMap, BTreeSet};

use rawzip::extra_fields::ExtraFieldId;
use rawzip::{CompressionMethod, ZipArchive, ZipFileHeaderRecord, ZipSliceArchive};

use crate::base::english::grouped;
use crate::base::sort;
use crate::runs::loader::is_script_name;

/// The most bytes of a homework file.
const FILE_BYTES_MAX: usize = 100_000;
/// The most bytes of an archive, which may also have photos that were handed in by mistake.
const ARCHIVE_BYTES_MAX: usize = 200_000_000;
/// The most entries of an archive, and the most bytes that are unpacked from it.
const ENTRIES_MAX: usize = 200_000;
const UNPACKED_BYTES_MAX: usize = 50_000_000;
/// The most bytes of all archives inside it. They hardly shrink when they are packed again.
const INNER_ARCHIVES_BYTES_MAX: usize = 2 * ARCHIVE_BYTES_MAX;
/// The most archives around a file: that of the course site and a student's own, each of which may have been packed twice.
const DEPTH_MAX: usize = 4;
/// The most names and bytes of a path in an archive.
const PATH_NAMES_MAX: usize = 64;
const PATH_BYTES_MAX: usize = 1_000;

const SYSTEM_FOLDERS: &str = "__MACOSX .git .github .hg .svn .idea .vs .vscode .history .ipynb_checkpoints .venv .cache .AppleDouble \
    .fseventsd .Spotlight-V100 .TemporaryItems";
/// The bytes from 128 on in code page 437, in which the format has names unless they are in UTF-8.
const CP437: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐\
    └┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u{a0}";

const HOMEWORK_LIMIT: SizeLimit = SizeLimit {
    bytes_max: FILE_BYTES_MAX,
    refusal: "is too large for a homework file, which has a few lines; ask for the file from Download to hand in",
};
const DAMAGED_ARCHIVE: &str = "is a damaged archive; download it again";

/// The size of the largest file of some kind, and what is said of a larger one.
#[derive(Clone, Copy)]
pub(crate) struct SizeLimit {
    pub bytes_max: usize,
    pub refusal: &'static str,
}

/// A file to mark.
pub(crate) struct GivenFile {
    /// Its path, after that of its archive.
    pub name: String,
    /// Its bytes, or why there are none, as a sentence whose subject is the name and is left out.
    pub content: Result<Vec<u8>, String>,
}

/// Returns whether a folder belongs to a tool or an operating system. Another hidden one may be named after a student.
pub(crate) fn is_system_folder(name: &str) -> bool {
    SYSTEM_FOLDERS.split(' ').any(|known| known == name) || name.starts_with(".Trash")
}

/// Returns whether the name of a file is like those that tools and operating systems leave behind.
pub(crate) fn is_system_file(name: &str) -> bool {
    let may_be_students = name.contains(' ') || is_script_name(name) || is_archive(name);
    name.starts_with("._")
        || name.starts_with('.') && !may_be_students
        || ["Thumbs.db", "desktop.ini"].contains(&name)
}

/// Returns whether a path leads through a system folder.
pub(crate) fn is_in_system_folder(path: &str) -> bool {
    path.split('/').rev().skip(1).any(is_system_folder)
}

/// Returns the name of a receipt without its ending: `Title_user_attempt_2026-12-20-10-15-00`. The student's files begin with that.
pub(crate) fn receipt_stem(name: &str) -> Option<&str> {
    let stem = name.strip_suffix(".txt")?;
    let (_, time) = stem.rsplit_once('_')?;
    let is_time = time
        .split('-')
        .map(|part| part.parse::<u16>().is_ok())
        .eq([true; 6]);
    is_time.then_some(stem)
}

/// Office documents are zip archives too, so the name decides.
pub(crate) fn is_archive(name: &str) -> bool {
    name.rsplit_once('.')
        .is_some_and(|(_, ending)| ending.eq_ignore_ascii_case("zip"))
}

/// Returns how many bytes of a file have to be read. One more than the limit shows that it is too large.
pub(crate) fn bytes_to_read(name: &str) -> usize {
    1 + if is_archive(name) {
        ARCHIVE_BYTES_MAX
    } else {
        FILE_BYTES_MAX
    }
}

/// Returns a homework file, or the files in it if it is an archive. It has no bytes if it could not be read.
pub(crate) fn unpacked(name: &str, bytes: Option<Vec<u8>>) -> Vec<GivenFile> {
    let mut files = unpacked_with(name, bytes, HOMEWORK_LIMIT);
    files.retain(|file| !file.name.ends_with('/'));
    files
}

/// The same for another kind of file. It also returns the folders that an archive lists, with a slash at the end of their names.
pub(crate) fn unpacked_with(
    name: &str,
    bytes: Option<Vec<u8>>,
    limit: SizeLimit,
) -> Vec<GivenFile> {
    let content = bytes.ok_or_else(|| "cannot be read; check that you can open it".to_owned());
    let mut unpacker = Unpacker {
        limit,
        entries_left: ENTRIES_MAX,
        bytes_left: UNPACKED_BYTES_MAX,
        archive_bytes_left: INNER_ARCHIVES_BYTES_MAX,
    };
    unpacker.open(name.to_owned(), content, 0)
}

/// Shares out the limits of an archive, so that one student's files cannot use up those of the class.
struct Unpacker {
    limit: SizeLimit,
    entries_left: usize,
    bytes_left: usize,
    archive_bytes_left: usize,
}

/// An entry of an archive.
struct Listed<'a> {
    index: usize,
    path: String,
    /// Whether `path` is only the beginning of one that is too long.
    is_cut: bool,
    /// The size that it claims.
    size: usize,
    header: ZipFileHeaderRecord<'a>,
}

impl<'a> Listed<'a> {
    /// Reads an entry. One in a system folder only shows that the folder around that exists.
    fn new(index: usize, header: ZipFileHeaderRecord<'a>) -> Self {
        const SHOWN_BYTES_MAX: usize = 60;
        let mut path = path_of(&header);
        if is_in_system_folder(&path) {
            path = path
                .split_inclusive('/')
                .take_while(|name| !is_in_system_folder(name))
                .collect();
        }

        let is_cut = path.len() > PATH_BYTES_MAX || path.split('/').count() > PATH_NAMES_MAX;
        if is_cut {
            let ending = if is_script_name(&path) { ".rhai" } else { "" };
            path = format!(
                "{}…{ending}",
                &path[..path.floor_char_boundary(SHOWN_BYTES_MAX)]
            );
        }

        let size = usize::try_from(header.uncompressed_size_hint()).unwrap_or(usize::MAX);
        Self {
            index,
            path,
            is_cut,
            size,
            header,
        }
    }

    fn is_folder(&self) -> bool {
        self.path.is_empty() || self.path.ends_with('/')
    }
}

impl Unpacker {
    /// Returns a file that lies in so many archives, or the files in it.
    fn open(
        &mut self,
        name: String,
        content: Result<Vec<u8>, String>,
        depth: usize,
    ) -> Vec<GivenFile> {
        let content = match content {
            Ok(bytes) if bytes.len() > ARCHIVE_BYTES_MAX => Err(format!(
                "is larger than {} MB; unpack it first",
                ARCHIVE_BYTES_MAX / 1_000_000
            )),
            Ok(_) if is_archive(&name) && depth >= DEPTH_MAX => {
                Err("lies in too many other archives; unpack it first".to_owned())
            }
            Ok(bytes) if is_archive(&name) => match self.open_archive(&name, &bytes, depth) {
                Ok(files) => return files,
                Err(why) => Err(why),
            },
            Ok(bytes) if bytes.len() > self.limit.bytes_max => Err(self.limit.refusal.to_owned()),
            content => content,
        };
        vec![GivenFile { name, content }]
    }

    fn open_archive(
        &mut self,
        name: &str,
        bytes: &[u8],
        depth: usize,
    ) -> Result<Vec<GivenFile>, String> {
        let archive = ZipArchive::from_slice(bytes).map_err(|_| DAMAGED_ARCHIVE)?;
        let mut entries = self.list(&archive, depth)?;

        // Submissions are small, so junk is what goes without if the bytes run out.
        sort::sort_by_key(&mut entries, |it| {
            (is_archive(&it.path), !is_script_name(&it.path), it.size)
        });
        let mut archives_left = entries.iter().filter(|it| is_archive(&it.path)).count();
        let kept_for_archives = if archives_left > 0 {
            self.bytes_left / 2
        } else {
            0
        };

        let mut files = BTreeMap::new();
        for entry in entries {
            let mut kept = kept_for_archives;
            if is_archive(&entry.path) {
                kept = self.bytes_left - self.bytes_left / archives_left;
                archives_left -= 1;
            }

            self.bytes_left -= kept;
            let content = self.unpack(&archive, &entry);
            files.insert(
                entry.index,
                self.open(format!("{name}/{}", entry.path), content, depth + 1),
            );
            self.bytes_left += kept;
        }
        Ok(files.into_values().flatten().collect())
    }

    /// Returns the entries of an archive. An inner one may have half of those that are left.
    fn list<'a>(
        &mut self,
        archive: &'a ZipSliceArchive<&[u8]>,
        depth: usize,
    ) -> Result<Vec<Listed<'a>>, String> {
        let count_max = self.entries_left / if depth == 0 { 1 } else { 2 };
        let mut entries = Vec::new();
        let mut folders = BTreeSet::new();
        for header in archive.entries() {
            let entry = Listed::new(entries.len(), header.map_err(|_| DAMAGED_ARCHIVE)?);
            if !entry.is_folder() || folders.insert(entry.path.clone()) {
                entries.push(entry);
            }
            if entries.len() > count_max {
                return Err(format!(
                    "has more than {} files; unpack it first",
                    grouped(count_max as u64)
                ));
            }
        }

        if entries.iter().all(Listed::is_folder) {
            return Err("is an archive without files".to_owned());
        }
        self.entries_left -= entries.len();
        Ok(entries)
    }

    /// Counts the bytes of an entry and returns them, unless they are beyond the limits.
    fn unpack(
        &mut self,
        archive: &ZipSliceArchive<&[u8]>,
        entry: &Listed<'_>,
    ) -> Result<Vec<u8>, String> {
        if entry.is_cut {
            return Err(
                "has a path that is too long or too deep; ask for the file alone".to_owned(),
            );
        }
        if entry.is_folder() {
            return Ok(Vec::new());
        }

        if is_archive(&entry.path) {
            if entry.size > self.archive_bytes_left / 2 {
                return Err("is too large for an archive in an archive; unpack it first".to_owned());
            }
            self.archive_bytes_left -= entry.size;
        } else if entry.size > self.limit.bytes_max {
            return Err(self.limit.refusal.to_owned());
        } else {
            let left = self.bytes_left.checked_sub(entry.size);
            self.bytes_left =
                left.ok_or("was not read, because its archive holds too much; unpack that first")?;
        }
        content_of(archive, &entry.header, entry.size)
    }
}

/// Returns the path of an entry. Archives from Windows may have other slashes, and names that are not UTF-8.
fn path_of(entry: &ZipFileHeaderRecord<'_>) -> String {
    let bytes = entry.file_path().as_bytes();
    // The field has its version, the checksum of the name that it was made for, and the name in UTF-8.
    let beginning = [&[1][..], &rawzip::crc32(bytes).to_le_bytes()].concat();
    let mut fields = entry
        .extra_fields()
        .filter(|(id, _)| *id == ExtraFieldId::INFO_ZIP_UNICODE_PATH);
    let unicode = fields.find_map(|(_, field)| field.strip_prefix(&beginning[..]));

    let of_cp437 = |byte: &u8| {
        byte.checked_sub(128)
            .and_then(|index| CP437.chars().nth(index.into()))
            .unwrap_or(char::from(*byte))
    };
    let path = str::from_utf8(unicode.unwrap_or(bytes))
        .map_or_else(|_| bytes.iter().map(of_cp437).collect(), str::to_owned);
    path.replace('\\', "/")
}

fn content_of(
    archive: &ZipSliceArchive<&[u8]>,
    entry: &ZipFileHeaderRecord<'_>,
    size: usize,
) -> Result<Vec<u8>, String> {
    let packed = archive
        .get_entry(entry.wayfinder())
        .ok()
        .map(|it| it.data());

    let bytes = packed.and_then(|packed| match entry.compression_method() {
        CompressionMethod::STORE => packed.get(..size).map(<[u8]>::to_vec),
        CompressionMethod::DEFLATE => {
            miniz_oxide::inflate::decompress_to_vec_with_limit(packed, size + 1).ok()
        }
        _ => None,
    });
    let whole = bytes.filter(|bytes| rawzip::crc32(bytes) == entry.crc32());
    whole.ok_or_else(|| {
        "is damaged, has a password, or is packed in an unusual way; unpack the archive first"
            .to_owned()
    })
}
