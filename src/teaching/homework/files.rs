//! The files that a teacher gives for marking: single ones, and those in a zip archive, which is unpacked in memory.

use rawzip::{CompressionMethod, ZipArchive, ZipFileHeaderRecord, ZipSliceArchive};

use crate::base::encoding;
use crate::base::english::grouped;

/// The most bytes of a homework file.
const FILE_BYTES_MAX: usize = 100_000;
/// The most bytes of an archive, which may also have photos that were handed in by mistake.
const ARCHIVE_BYTES_MAX: usize = 200_000_000;
/// The most entries of an archive, and the most bytes that are unpacked from it.
const ENTRIES_MAX: usize = 10_000;
const UNPACKED_BYTES_MAX: usize = 50_000_000;
/// The most archives around a file: that of the course site, and a student's own.
const DEPTH_MAX: usize = 2;

const TOO_LARGE: &str = "is too large for a homework file, which has a few lines; ask for the file from Download to hand in";
const DAMAGED_ARCHIVE: &str = "is a damaged archive; download it again";

/// A file to mark.
pub(crate) struct GivenFile {
    /// Its path, after that of its archive.
    pub name: String,
    /// Its bytes, or why there are none, as a sentence whose subject is the name and is left out.
    pub content: Result<Vec<u8>, String>,
}

/// Returns whether a file or a folder belongs to a tool or an operating system, and to no student.
pub(crate) fn is_system_file(name: &str) -> bool {
    name.starts_with('.') && name != "." && name != ".."
        || ["__MACOSX", "Thumbs.db", "desktop.ini"].contains(&name)
}

/// Returns whether a path leads through such a folder. A hidden file elsewhere may be a student's.
pub(crate) fn is_in_system_folder(path: &str) -> bool {
    path.split('/').rev().skip(1).any(is_system_file)
}

/// Office documents are zip archives too, so the name decides.
fn is_archive(name: &str) -> bool {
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

/// Returns a file, or the files in it if it is an archive. It has no bytes if it could not be read.
pub(crate) fn unpacked(name: &str, bytes: Option<Vec<u8>>) -> Vec<GivenFile> {
    let content = bytes.ok_or_else(|| "cannot be read; check that you can open it".to_owned());
    let mut unpacker = Unpacker::default();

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
    files: Vec<GivenFile>,
    entry_count: usize,
    byte_count: usize,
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
            Ok(bytes) if bytes.len() > FILE_BYTES_MAX => Err(TOO_LARGE.to_owned()),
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
                self.add(
                    format!("{name}/{path}"),
                    content_of(archive, &entry),
                    depth + 1,
                )?;
            }
        }

        if self.files.len() == count_before {
            return self.add(name, Err("is an archive without files".to_owned()), depth);
        }
        Ok(())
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
    let path = encoding::text(bytes).map_or_else(
        |_| String::from_utf8_lossy(bytes).into_owned(),
        |it| it.text,
    );
    path.replace('\\', "/")
}

fn content_of(
    archive: &ZipSliceArchive<&[u8]>,
    entry: &ZipFileHeaderRecord<'_>,
) -> Result<Vec<u8>, String> {
    let size = size_of_file(entry).ok_or(TOO_LARGE)?;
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
