//! Memory: sharing data, and getting memory and data before they are needed.

use std::rc::Rc;

/// The overhead of each shared part in bytes: its reference counts and the allocator's header.
pub(crate) const RC_OVERHEAD: usize = 32;

/// Whether [`prefetch`] has an effect. WebAssembly has no instruction for it.
pub(crate) const CAN_PREFETCH: bool = cfg!(not(target_arch = "wasm32"));

/// Starts to bring a value into the processor's cache.
#[inline(always)]
pub(crate) fn prefetch<T>(value: &T) {
    #[cfg(not(target_arch = "wasm32"))]
    for line in 0..size_of::<T>().div_ceil(64) {
        branches::prefetch_read_data::<T, 0>(
            std::ptr::from_ref(value).wrapping_byte_add(line * 64),
        );
    }
    #[cfg(target_arch = "wasm32")]
    let _ = value;
}

/// Returns a shared value for changes, like [`Rc::make_mut`], but without a call if nothing else shares it.
#[inline(always)]
pub(crate) fn unshare<T: Clone>(shared: &mut Rc<T>) -> &mut T {
    #[cold]
    #[inline(never)]
    fn copy<T: Clone>(shared: &mut Rc<T>) {
        Rc::make_mut(shared);
    }
    if Rc::get_mut(shared).is_none() {
        copy(shared);
    }
    Rc::get_mut(shared).expect("BUG: a value is shared that was just copied")
}

/// Makes sure that the allocator has a few free megabytes. In WebAssembly it otherwise grows the memory by 64 kB at a time, and each
/// time the browser may collect garbage.
pub(crate) fn keep_heap_headroom() {
    if cfg!(target_arch = "wasm32") {
        let mut block = Vec::<u8>::new();
        // Nothing depends on success.
        let _ = block.try_reserve(4 << 20);
        std::hint::black_box(&block);
    }
}
