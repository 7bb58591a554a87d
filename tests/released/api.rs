//! The public API of each release, as code that compiles only while the library still offers all of it. Nothing here runs.
//!
//! `make pin` generates a release's file in `api/`. If one no longer compiles, programs would break too: repair the library.
//!
//! ```sh
//! cargo check --example released-api --no-default-features
//! cargo check --example released-api --target wasm32-unknown-unknown
//! ```
#![allow(
    warnings,
    reason = "the code is generated, and compiling it is the test"
)]
#![deny(
    ambiguous_glob_imports,
    reason = "it shows that two paths no longer name the same item"
)]

use std::marker::PhantomData;

/// Returns the exact type of a place.
fn type_of<T: ?Sized>(_: &T) -> PhantomData<T> {
    PhantomData
}

/// Proves one fact about the API. Generics follow at the end, as `where [parameters] bounds`; `_` is a type without a public path.
macro_rules! pin {
    // The path exists.
    (use $path:path) => { use $path as _; };
    // Both paths name the same item. Otherwise `It` is ambiguous.
    (use $alias:path = $path:path) => {
        const _: () = {
            mod both {
                mod a { pub use $alias as It; }
                mod b { pub use $path as It; }
                use self::{a::*, b::*, It as _};
            }
        };
    };
    // The function or constant exists, but its type cannot be written.
    (let $path:path) => { const _: () = { fn pin() { let _ = $path; } }; };
    // The function can be called with these types, and returns that one.
    (fn $($rest:tt)*) => { pin!(@call [] $($rest)*); };
    (const fn $($rest:tt)*) => { pin!(@call [const] $($rest)*); };
    // The constant has this type.
    (const $value:expr => $type:ty $(where $($generics:tt)*)?) => {
        pin!(@fn [const] () [$type] { $value } $($($generics)*)?);
    };
    // The alias stands for this type.
    (type $alias:ty = $type:ty $(where $($generics:tt)*)?) => {
        pin!(@fn [] (it: &$alias) [] { pin!(@is it, $type); } $($($generics)*)?);
    };
    // The type implements these traits.
    (impl $type:ty [$($traits:tt)*] $(where $($generics:tt)*)?) => {
        pin!(@fn [] (it: $type) [impl $($traits)*] { it } $($($generics)*)?);
    };
    // A type of another crate can implement the trait with these items.
    (trait $trait:path { $($items:tt)* } where [$($param:ident),*] $($bounds:tt)*) => {
        const _: () = {
            struct Other<$($param),*>($($param),*);
            impl<$($param),*> $trait for Other<$($param),*> where $($bounds)* { $($items)* }
        };
    };
    // The struct has these public fields, and private ones.
    (fields $type:ty { $($field:tt: $of:ty),* } $(where $($generics:tt)*)?) => {
        pin!(@fn [] (it: &$type) [] { $(pin!(@is &it.$field, $of);)* } $($($generics)*)?);
    };
    // The struct has exactly these fields, so that literals and patterns of it compile.
    (struct $name:path as $type:ty { $($fields:tt)? } $(where $($generics:tt)*)?) => {
        pin!(@fn [] (it: &$type) [] { use $name as It; pin!(@shape it: $type, It $($fields)?); } $($($generics)*)?);
    };
    // A component needs no other properties than these.
    (props $name:ident { $($field:ident),* }) => {
        pin!(@fn [] (it: $name) [$name] { yew::props!($name { $($field: it.$field),* }) });
    };
    // The enum has at least these variants, each with exactly these fields.
    (enum $name:path as $type:ty { $($variant:ident $(($($tuple:tt)*))? $({$($named:tt)*})?),* } $(where $($generics:tt)*)?) => {
        pin!(@fn [] (it: &$type) [] {
            use $name as Enum;
            $({ use Enum::$variant as It; pin!(@shape it: $type, It $(($($tuple)*))? $({$($named)*})?); })*
        } $($($generics)*)?);
    };

    (@shape $it:ident: $whole:ty, $name:ident) => { if let $name {} = $it { let _ = $name; } };
    (@shape $it:ident: $whole:ty, $name:ident ($($of:ty),*)) => {
        if let $name(..) = $it { let _: fn($($of),*) -> $whole = $name; }
    };
    (@shape $it:ident: $whole:ty, $name:ident { $($field:ident: $of:ty),* }) => {
        if let $name { $($field),* } = $it { $(pin!(@is $field, $of);)* }
    };
    // Two statements, because an expected type would let the reference be coerced.
    (@is $place:expr, $type:ty) => {
        let found = crate::type_of($place);
        let _: crate::PhantomData<$type> = found;
    };
    (@call [$($const:tt)?] $($name:ident)::+ $(::<$($param:ident),*>)? ($($arg:ident: $of:ty),*) $(-> $result:ty)? $(where $($generics:tt)*)?) => {
        pin!(@fn [$($const)?] ($($arg: $of),*) [$($result)?] { $($name)::+ $(::<$($param),*>)? ($($arg),*) } $($($generics)*)?);
    };
    (@fn [$($const:tt)?] $args:tt [$($($result:tt)+)?] $body:block $([$($param:tt)*] $($bounds:tt)*)?) => {
        const _: () = { $($const)? fn pin $(<$($param)*>)? $args $(-> $($result)+)? $(where $($bounds)*)? $body };
    };
}

/// Programs of 556c16f that c190ec9 broke. Everything else that is left of 556c16f is a part of c190ec9.
#[path = "556c16f"]
mod restored {
    mod display;
    mod figures;
    mod names;
    mod unwind;
    mod weight;
}

#[rustfmt::skip]
#[path = "api/c190ec9.rs"]
mod c190ec9;

#[rustfmt::skip]
#[path = "api/f4a7194.rs"]
mod v0_3_0;

#[rustfmt::skip]
#[path = "api/5310be9.rs"]
mod v0_4_0;

#[rustfmt::skip]
#[path = "api/68a3b6f.rs"]
mod v0_5_0;

#[rustfmt::skip]
#[path = "api/ad1a0a2.rs"]
mod v0_6_0;

#[rustfmt::skip]
#[path = "api/c3e9dc5.rs"]
mod v0_7_0;

#[rustfmt::skip]
#[path = "api/e0d5deb.rs"]
mod v1_0_0;

#[rustfmt::skip]
#[path = "api/a183744.rs"]
mod v1_1_0;

#[rustfmt::skip]
#[path = "api/f7b1473.rs"]
mod v1_2_0;

#[rustfmt::skip]
#[path = "api/fd3ae1c.rs"]
mod v1_3_0;
