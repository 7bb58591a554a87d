//! The files that a teacher gives for marking: single ones, and those in a zip archive, which is unpacked in memory.

use rawzip::extra_fields::ExtraFieldId;
use rawzip::{CompressionMethod, ZipArchive, ZipFileHeaderRecord, ZipSliceArchive};

use crate::base::english::grouped;
use crate::scenario::loader::is_script_name;

/// The most bytes of a homework file.
const FILE_BYTES_MAX: usize = 100_000;
/// The most bytes of an archive, which may also have photos that were handed in by mistake.
const ARCHIVE_BYTES_MAX: usize = 200_000_000;
/// The most entries of an archive, and the most bytes that are unpacked from it.
const ENTRIES_MAX: usize = 10_000;
const UNPACKED_BYTES_MAX: usize = 50_000_000;
/// The most bytes of all archives inside it. They hardly shrink when they are packed again.
const INNER_ARCHIVES_BYTES_MAX: usize = 2 * ARCHIVE_BYTES_MAX;
/// The most archives around a file: that of the course site and a student's own, each of which may have been packed twice.
const DEPTH_MAX: usize = 4;

const SYSTEM_FOLDERS: &str = "__MACOSX .git .github .hg .svn .idea .vs .vscode .history .ipynb_checkpoints .venv .cache .AppleDouble \
    .fseventsd .Spotlight-V100 .TemporaryItems";
/// The bytes from 128 on in code page 437, in which the format has names unless they are in UTF-8.
const CP437: &str = "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐\
    └┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u{a0}";

const TOO_LARGE: &str = "is too large for a homework file, which has a few lines; ask for the file from Download to hand in";
const DAMAGED_ARCHIVE: &str = "is a damaged archive; download it again";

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
    unpacked_with(name, bytes, TOO_LARGE)
}

/// The same for another kind of file, with the sentence for one that is too large.
pub(crate) fn unpacked_with(
    name: &str,
    bytes: Option<Vec<u8>>,
    too_large: &'static str,
) -> Vec<GivenFile> {
    let content = bytes.ok_or_else(|| "cannot be read; check that you can open it".to_owned());
    let mut unpacker = Unpacker {
        too_large,
        ..Unpacker::default()
    };

    match unpacker.add(name.to_owned(), content, 0) {
        Ok(()) => unpacker.files,
        Err(why) => vec![GivenFile {
            name: name.to_owned(),
            content: Err(why),
        }],
    }
}

#[derive(Default)]
struct Unpacker {
    too_large: &'static str,
    files: Vec<GivenFile>,
    entry_count: usize,
    byte_count: usize,
    inner_archive_byte_count: usize,
}

impl Unpacker {
    /// Adds a file that lies in so many archives. An error refuses the outermost one.
    fn add(
        &mut self,
        name: String,
        content: Result<Vec<u8>, String>,
        depth: usize,
    ) -> Result<(), String> {
        let content = match content {
            Ok(bytes) if bytes.len() > ARCHIVE_BYTES_MAX => Err(format!(
                "is larger than {} MB; unpack it first",
                ARCHIVE_BYTES_MAX / 1_000_000
            )),
            Ok(bytes) if is_archive(&name) && depth < DEPTH_MAX => {
                match ZipArchive::from_slice(&bytes[..]) {
                    Ok(archive) => return self.add_archive(name, &archive, depth),
                    Err(_) => Err(DAMAGED_ARCHIVE.to_owned()),
                }
            }
            Ok(bytes) if bytes.len() > FILE_BYTES_MAX => Err(self.too_large.to_owned()),
            content => content,
        };

        self.files.push(GivenFile { name, content });
        Ok(())
    }

    fn add_archive(
        &mut self,
        name: String,
        archive: &ZipSliceArchive<&[u8]>,
        depth: usize,
    ) -> Result<(), String> {
        let count_before = self.files.len();
        for entry in archive.entries() {
            let Ok(entry) = entry else {
                return self.add(name, Err(DAMAGED_ARCHIVE.to_owned()), depth);
            };
            self.count(&entry)?;

            let path = path_of(&entry);
            if !entry.is_dir() && !is_in_system_folder(&path) {
                let size = if is_archive(&path) {
                    self.size_of_inner_archive(&entry)
                } else {
                    size_of_file(&entry).ok_or(self.too_large)
                };
                let content = size
                    .map_err(str::to_owned)
                    .and_then(|size| content_of(archive, &entry, size));
                self.add(format!("{name}/{path}"), content, depth + 1)?;
            }
        }

        if self.files.len() == count_before {
            return self.add(name, Err("is an archive without files".to_owned()), depth);
        }
        Ok(())
    }

    /// Counts an archive in an archive, and returns the size that it claims, unless that is beyond the limits.
    fn size_of_inner_archive(
        &mut self,
        entry: &ZipFileHeaderRecord<'_>,
    ) -> Result<usize, &'static str> {
        let size_max =
            ARCHIVE_BYTES_MAX.min(INNER_ARCHIVES_BYTES_MAX - self.inner_archive_byte_count);
        let size = usize::try_from(entry.uncompressed_size_hint())
            .ok()
            .filter(|size| *size <= size_max);
        let size = size.ok_or("is too large for an archive in an archive; unpack it first")?;

        self.inner_archive_byte_count += size;
        Ok(size)
    }

    /// Counts an entry before it is unpacked, and refuses one that is beyond the limits.
    fn count(&mut self, entry: &ZipFileHeaderRecord<'_>) -> Result<(), String> {
        self.entry_count += 1;
        self.byte_count += size_of_file(entry).unwrap_or(0);

        if self.entry_count > ENTRIES_MAX {
            return Err(format!(
                "has more than {} files; mark one homework at a time",
                grouped(ENTRIES_MAX as u64)
            ));
        }
        if self.byte_count > UNPACKED_BYTES_MAX {
            return Err(format!(
                "unpacks to more than {} MB; mark one homework at a time",
                UNPACKED_BYTES_MAX / 1_000_000
            ));
        }
        Ok(())
    }
}

/// Returns the size that an entry claims; `None` if that is too large for a homework file.
fn size_of_file(entry: &ZipFileHeaderRecord<'_>) -> Option<usize> {
    usize::try_from(entry.uncompressed_size_hint())
        .ok()
        .filter(|size| *size <= FILE_BYTES_MAX)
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
