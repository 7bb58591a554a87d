//! Memory: the size of shared data, and fetching data before it is needed.

/// The overhead of each shared part in bytes: its reference counts and the allocator's header.
pub(crate) const RC_OVERHEAD: usize = 32;

/// Starts to bring a value into the processor's cache. WebAssembly has no instruction for that, and only follows the pointers to it.
#[inline(always)]
pub(crate) fn prefetch<T>(value: &T) {
    #[cfg(not(target_arch = "wasm32"))]
    for line in 0..size_of::<T>().div_ceil(64) {
        branches::prefetch_read_data::<T, 0>(
            std::ptr::from_ref(value).wrapping_byte_add(line * 64),
        );
    }
    #[cfg(target_arch = "wasm32")]
    std::hint::black_box(value);
}
