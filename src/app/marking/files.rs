//! The files that a teacher picks or drops, also in folders.

use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{DataTransfer, File, FileSystemDirectoryEntry, FileSystemEntry, FileSystemFileEntry};

use crate::teaching::homework::files::{bytes_to_read, is_in_system_folder};

/// A file, or a dropped file or folder.
pub(in crate::app) enum Source {
    File(File),
    Entry(FileSystemEntry),
}

/// Returns what was dropped. An attachment that is dragged out of a mail is a file without an entry.
pub(super) fn dropped(data: &DataTransfer) -> Vec<Source> {
    let items = data.items();
    let items = (0..items.length()).filter_map(|index| items.get(index));
    let sources = items.filter_map(|item| match item.webkit_get_as_entry() {
        Ok(Some(entry)) if entry.is_directory() => Some(Source::Entry(entry)),
        _ => item.get_as_file().ok()?.map(Source::File),
    });
    sources.collect()
}

/// Replaces folders by the files in them. A folder that cannot be listed stays, and then cannot be read.
pub(super) async fn unfolded(mut sources: Vec<Source>) -> Vec<Source> {
    let mut files = Vec::new();
    while let Some(source) = sources.pop() {
        if is_in_system_folder(&source.path()) {
            continue;
        }

        match source.children().await {
            Some(children) => sources.extend(children),
            None => files.push(source),
        }
    }
    files
}

impl Source {
    pub(super) fn path(&self) -> String {
        match self {
            Self::Entry(entry) => entry.full_path().trim_start_matches('/').to_owned(),
            Self::File(file) => {
                let in_folder = Reflect::get(file, &"webkitRelativePath".into())
                    .ok()
                    .and_then(|path| path.as_string());
                in_folder
                    .filter(|path| !path.is_empty())
                    .unwrap_or_else(|| file.name())
            }
        }
    }

    /// Returns as much of the file as marking needs.
    pub(super) async fn bytes(&self) -> Option<Vec<u8>> {
        let file: File = match self {
            Self::File(file) => file.clone(),
            Self::Entry(entry) if entry.is_file() => {
                let entry: &FileSystemFileEntry = entry.unchecked_ref();
                answer(|done, failed| entry.file_with_callback_and_callback(&done, &failed))
                    .await?
                    .unchecked_into()
            }
            Self::Entry(_) => return None,
        };

        let beginning = file
            .slice_with_i32_and_i32(0, bytes_to_read(&self.path()) as i32)
            .ok()?;
        let buffer = JsFuture::from(beginning.array_buffer()).await.ok()?;
        Some(Uint8Array::new(&buffer).to_vec())
    }

    async fn children(&self) -> Option<Vec<Self>> {
        let reader = match self {
            Self::Entry(entry) if entry.is_directory() => entry
                .unchecked_ref::<FileSystemDirectoryEntry>()
                .create_reader(),
            _ => return None,
        };
        let read_some = |done: Function, failed: Function| {
            if reader
                .read_entries_with_callback_and_callback(&done, &failed)
                .is_err()
            {
                // Nothing is left to do if even that fails.
                let _ = failed.call0(&JsValue::NULL);
            }
        };

        // Browsers list a folder in batches, and end with an empty one.
        let mut children = Vec::new();
        loop {
            let batch: Array = answer(read_some).await?.unchecked_into();
            if batch.length() == 0 {
                return Some(children);
            }
            children.extend(
                batch
                    .iter()
                    .map(|entry| Self::Entry(entry.unchecked_into())),
            );
        }
    }
}

/// Waits for a call that takes one callback for its result and one for an error.
async fn answer(mut call: impl FnMut(Function, Function)) -> Option<JsValue> {
    JsFuture::from(Promise::new(&mut call)).await.ok()
}
