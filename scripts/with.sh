#!/usr/bin/env bash
# Installer of development tools: runs a command with the named tools on PATH, after installing the missing ones.
#   scripts/with.sh TOOL... [-- COMMAND...]
# A suitable tool on PATH is used as it is. Others are installed in a cache outside the clone, with one directory
# per tool and version, which gets its final name only when it is complete.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

cache=${WATERCOOLER_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/watercooler}
mkdir -p "$cache"

# The version that conda-forge has, and whose archives have checksums here. A newer one on PATH is used as it is.
trunk=0.21.14
yew_fmt=0.6.3
# .github/workflows/ci.yml installs the same version.
cargo_deny=0.19.0
# The versions of these two are defined in Cargo.lock and Trunk.toml.
wasm_bindgen=$(awk '/^name = "wasm-bindgen"$/ { getline; gsub(/[^0-9.]/, ""); print }' Cargo.lock)
wasm_opt=$(sed -n 's/^wasm_opt = "version_\([0-9]*\)"$/\1/p' Trunk.toml)

# The server with the release archives of Trunk and wasm-bindgen, and the file with the checksums published for them. The test
# sets both to its own.
releases=${WATERCOOLER_RELEASES:-https://github.com}
checksums=${WATERCOOLER_CHECKSUMS:-scripts/tools.sha256}

say() { echo "set-up: $*" >&2; }
fail() { say "$*"; exit 1; }
have() { command -v "$1" >/dev/null 2>&1; }
# Prints the version number in a command's first line of output; nothing if the command does not run.
version_of() { { "$@" 2>/dev/null || true; } | sed -n '1s/^[^0-9]*\([0-9][0-9.]*\).*/\1/p'; }
as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi; }
# Puts a directory of the cache on PATH if it contains the command.
from_cache() { [ -x "$cache/$1/$2" ] && PATH=$(dirname "$cache/$1/$2"):$PATH; }
# Gives a finished installation its final name.
keep() { rm -rf "${cache:?}/$2" && mv "$1" "$cache/$2"; }

# Each tool has a use_ function, which makes it available or fails, and a get_ function, which installs it.

use_rust() { have cargo && have rustc && have cc; }
get_rust() {
  fail "Rust and a C compiler are needed: install Rust with rustup, and cc with 'xcode-select --install' or Debian's build-essential."
}

use_checkers() { cargo fmt --version >/dev/null 2>&1 && cargo clippy --version >/dev/null 2>&1; }
get_checkers() {
  say "adding rustfmt and Clippy to Rust"
  rustup_add component rustfmt clippy || fail "rustfmt and clippy are needed: 'rustup component add rustfmt clippy' failed."
}

use_wasm32() { [ -d "$(rustc --print target-libdir --target wasm32-unknown-unknown)" ]; }
get_wasm32() {
  say "adding the target wasm32-unknown-unknown to Rust"
  rustup_add target wasm32-unknown-unknown ||
    fail "the wasm32-unknown-unknown target is needed: 'rustup target add wasm32-unknown-unknown' failed."
}

use_trunk() {
  # By convention any value switches colours off, but Trunk refuses all except "true" and "false".
  if [ -n "${NO_COLOR:-}" ]; then export NO_COLOR=true; else unset NO_COLOR; fi
  case $(version_of trunk --version) in
    0.2[1-9].* | 0.[3-9][0-9].* | [1-9]*) ;;
    *) from_cache "trunk-$trunk" bin/trunk ;;
  esac
}
get_trunk() {
  fetch "trunk-rs/trunk/releases/download/v$trunk/trunk-$(machine gnu).tar.gz" "trunk-$trunk" trunk ||
    conda trunk "$trunk" ||
    binstall trunk "$trunk" ||
    # Without default features, and so without TLS: Trunk has no tools to download, since this script installs them.
    CFLAGS="${CFLAGS:-} $(libdeflate_flags)" cargo_install trunk "$trunk" "four to seven minutes"
}
# Trunk's locked libdeflate 1.23 asks for a target feature that GCC 16 has dropped, unless this macro is defined.
libdeflate_flags() { cc -dM -E - </dev/null | awk '$2 == "__GNUC__" && $3 >= 16 { print "-D__EVEX512__" }'; }

use_wasm_bindgen() {
  { [ "$(version_of wasm-bindgen --version)" = "$wasm_bindgen" ] && have wasm-bindgen-test-runner; } ||
    from_cache "wasm-bindgen-cli-$wasm_bindgen" bin/wasm-bindgen
}
get_wasm_bindgen() {
  local archive crate optimised=()
  # These crates read and write the page's program, after every edit.
  for crate in walrus wasmparser wasm-encoder wasm-bindgen-cli-support rustc-demangle; do
    optimised+=(--config "profile.release.package.$crate.opt-level=3")
  done
  archive=wasm-bindgen-$wasm_bindgen-$(machine musl)
  fetch "wasm-bindgen/wasm-bindgen/releases/download/$wasm_bindgen/$archive.tar.gz" "wasm-bindgen-cli-$wasm_bindgen" \
    "$archive/wasm-bindgen" "$archive/wasm-bindgen-test-runner" ||
    binstall wasm-bindgen-cli "$wasm_bindgen" ||
    cargo_install wasm-bindgen-cli "$wasm_bindgen" "four to seven minutes" \
      --bin wasm-bindgen --bin wasm-bindgen-test-runner "${optimised[@]}"
}

use_yew_fmt() { [ "$(version_of yew-fmt --version)" = "$yew_fmt" ] || from_cache "yew-fmt-$yew_fmt" bin/yew-fmt; }
get_yew_fmt() { cargo_install yew-fmt "$yew_fmt" "a minute or two"; }

use_cargo_deny() { have cargo-deny || from_cache "cargo-deny-$cargo_deny" bin/cargo-deny; }
# Never compiled here: that takes minutes.
get_cargo_deny() {
  conda cargo-deny "$cargo_deny" || binstall cargo-deny "$cargo_deny" ||
    fail "cargo-deny is needed: install it with your system's packages, or with 'cargo install cargo-deny --locked'."
}

use_node() { case $(version_of node --version) in 2[6-9].* | [3-9][0-9].*) have npm ;; *) false ;; esac; }
get_node() { fail "Node.js 26 or newer with npm is needed: install it from nodejs.org, or with a version manager."; }

use_python() { python3 -c 'import sys; sys.exit(sys.version_info < (3, 8))' 2>/dev/null; }
get_python() { { have apt-get && apt_install python3; } || fail "Python 3.8 or newer is needed: install it with your system's packages."; }

use_wasm_opt() { [ "$(version_of wasm-opt --version)" = "$wasm_opt" ] || from_cache "binaryen-$wasm_opt" node_modules/.bin/wasm-opt; }
get_wasm_opt() {
  ensure node
  say "installing wasm-opt $wasm_opt"
  npm install --no-audit --no-fund --prefix "$part" "binaryen@$wasm_opt" ||
    fail "wasm-opt version $wasm_opt is needed: its npm package binaryen@$wasm_opt could not be installed."
  keep "$part" "binaryen-$wasm_opt"
}

# npm writes the inner lock file last, so its age shows whether the installation is complete and current.
has_packages() { [ "$1/node_modules/.package-lock.json" -nt "$1/package-lock.json" ]; }
get_packages() {
  ensure node
  say "installing the npm packages of $1/"
  npm ci --no-audit --no-fund --prefix "$1" || fail "the npm packages of $1/ are needed: 'npm ci --prefix $1' failed."
}

use_e2e() { has_packages e2e; }
get_e2e() { get_packages e2e; }
use_editor() { has_packages editor; }
get_editor() { get_packages editor; }

use_webp() { have img2webp; }
get_webp() { { have apt-get && apt_install webp; } || fail "img2webp is needed: install libwebp with your system's packages."; }

use_shellcheck() { have shellcheck; }
get_shellcheck() { { have apt-get && apt_install shellcheck; } || fail "shellcheck is needed: install it with your system's packages."; }

use_chromium() {
  local browser
  for browser in "${WATERCOOLER_CHROME:-}" chromium google-chrome google-chrome-stable chromium-browser; do
    if [ -n "$(version_of "$browser" --version)" ]; then
      WATERCOOLER_CHROME=$(command -v "$browser")
      export WATERCOOLER_CHROME
      return
    fi
  done
  false
}
get_chromium() {
  local needed="Chromium is needed: install it, or name one in WATERCOOLER_CHROME."
  have apt-get || fail "$needed"
  say "installing Chromium"
  apt_install chromium fonts-dejavu-core || fail "$needed"
  apt_install chromium-headless-shell || say "the page tests will use the whole browser"
}

# Chromium without its user interface runs the page tests in less time. Without it they use the whole browser.
named_chrome=${WATERCOOLER_CHROME:-}
use_headless_shell() {
  if [ -z "$named_chrome" ] && have chromium-headless-shell; then export WATERCOOLER_CHROME=chromium-headless-shell; fi
}

use_firefox() {
  local browser
  for browser in "${WATERCOOLER_FIREFOX:-}" firefox-esr firefox; do
    if [ -n "$(version_of "$browser" --version)" ]; then
      WATERCOOLER_FIREFOX=$(command -v "$browser")
      export WATERCOOLER_FIREFOX
      return
    fi
  done
  false
}
get_firefox() {
  local needed="Firefox is needed: install it, or name one in WATERCOOLER_FIREFOX."
  have apt-get || fail "$needed"
  say "installing Firefox"
  apt_install firefox-esr ||
    fail "$needed Ubuntu has no package firefox-esr: install the package firefox from Mozilla's own APT repository."
}

use_webkit() { have WebKitWebDriver && have xvfb-run && have xauth; }
get_webkit() {
  local needed="WebKitGTK is needed: install its WebKitWebDriver, and xvfb-run with xauth."
  have apt-get || fail "$needed"
  say "installing WebKitGTK"
  apt_install webkit2gtk-driver xvfb xauth || fail "$needed"
}

# Adds a target or components to Rust, one addition at a time: two runs of rustup would use the same files for their downloads.
rustup_add() (
  local kind=$1
  shift
  take_turn rustup
  rustup "$kind" add "$@"
)

# Installs Debian's packages, one installation at a time: `apt-get update` does not wait for its lock.
apt_install() (
  take_turn apt
  # In a session of its own: an interrupted `make` stops waiting for it, but leaves no half-installed package.
  # shellcheck disable=SC2016
  as_root setsid --wait sh -c '
    export DEBIAN_FRONTEND=noninteractive
    apt_get() { apt-get -q -y -o DPkg::Lock::Timeout=300 "$@"; }
    install() { apt_get install --no-install-recommends "$@"; }
    apt_get update && { install "$@" || { dpkg --configure -a && install "$@"; }; }
  ' apt_install "$@"
)

# Prints this machine's target as in the names of release archives; on Linux with the given C library.
machine() {
  local processor
  processor=$(uname -m)
  [ "$processor" != arm64 ] || processor=aarch64
  case $(uname -s) in
    Darwin) echo "$processor-apple-darwin" ;;
    *) echo "$processor-unknown-linux-$1" ;;
  esac
}

sha256_of() { if have sha256sum; then sha256sum "$1"; else shasum -a 256 "$1"; fi | cut -d " " -f 1; }

# Gives up after three seconds without a connection: a machine without access to the server compiles the tool instead.
download() {
  local protocol="=https"
  case $releases in http://127.0.0.1:*) protocol="=http" ;; esac
  curl --proto "$protocol" --fail --silent --show-error --location --connect-timeout 3 --speed-limit 20000 --speed-time 5 "$@"
}

# Installs a tool from a release archive. Arguments: path on the server, name in the cache, files in the archive.
# An archive without a matching checksum is never unpacked.
fetch() {
  local path=$1 name=$2 wanted file
  shift 2
  wanted=$(awk -v path="$path" '$2 == path { print $1 }' "$checksums")
  if [ -z "$wanted" ] || ! have curl; then return 1; fi
  mkdir -p "$part/bin"
  say "fetching $name from $releases"
  # Curl tries again after a stall or a passing error of the server.
  if ! download --retry 2 --retry-delay 1 --output "$part/archive" "$releases/$path"; then
    say "$name could not be downloaded"
    return 1
  fi
  if [ "$(sha256_of "$part/archive")" != "$wanted" ]; then
    say "$name does not match its checksum in $checksums: it is discarded"
    return 1
  fi
  for file in "$@"; do
    tar -xzf "$part/archive" -C "$part" "$file" && mv "$part/$file" "$part/bin/" || return 1
  done
  # A binary for another system may fail to run.
  [ -n "$(version_of "$part/bin/$(basename "$1")" --version)" ] || { say "$name does not run here"; return 1; }
  rm -f "$part/archive"
  keep "$part" "$name"
}

# Installs a tool from conda-forge if micromamba is installed: faster than compiling where only package registries can be reached.
conda() {
  have micromamba || return 1
  say "asking conda-forge for $1 $2"
  rm -rf "$part"
  micromamba create --yes --quiet --prefix "$part" --override-channels --channel conda-forge "$1=$2" >&2 </dev/null || return 1
  [ "$(version_of "$part/bin/$1" --version)" = "$2" ] || { say "$1 from conda-forge does not run here"; return 1; }
  keep "$part" "$1-$2"
}

# Installs a tool with cargo-binstall if that is installed: it finds archives that have no checksum here.
binstall() {
  have cargo-binstall && have curl && download --output /dev/null "$releases" || return 1
  say "asking cargo-binstall for $1 $2"
  rm -rf "$part"
  cargo-binstall "$1@$2" --no-confirm --disable-strategies compile --root "$part" >&2 </dev/null || return 1
  keep "$part" "$1-$2"
}

# Compiles a tool. Arguments: crate, version, how long that takes on two cores while other work runs, and further arguments for cargo.
# There is no optimisation unless those ask for some: most of a tool runs too briefly to gain.
cargo_install() {
  local crate=$1 version=$2 duration=$3
  shift 3
  local began=$SECONDS
  say "compiling $crate $version, which takes $duration on two cores"
  rm -rf "$part"
  # The directory is on PATH only to avoid cargo's warning that it is not.
  env -u CARGO_BUILD_TARGET PATH="$part/bin:$PATH" CARGO_FUTURE_INCOMPAT_REPORT_FREQUENCY=never \
    CARGO_PROFILE_RELEASE_OPT_LEVEL=0 CARGO_PROFILE_RELEASE_LTO=off CARGO_PROFILE_RELEASE_CODEGEN_UNITS=16 \
    CARGO_PROFILE_RELEASE_DEBUG=0 CARGO_PROFILE_RELEASE_STRIP=symbols \
    cargo install "$crate" --version "$version" --locked --no-default-features "$@" \
    --root "$part" --target-dir "$part/build" ||
    fail "$crate $version is needed: 'cargo install $crate --version $version --locked' failed."
  rm -rf "$part/build"
  keep "$part" "$crate-$version"
  say "compiled $crate in $((SECONDS - began)) s"
}

# Waits until no other process installs the same thing. The turn lasts until descriptor 9 is closed.
take_turn() {
  local told=
  exec 9>"$cache/$1.lock"
  until scripts/lock.sh <&9; do
    [ -n "$told" ] || say "waiting for $1, which another process is using"
    told=yes
    sleep 1
  done
}

# Makes a tool available and installs it if it is missing. If several processes need the same tool,
# one installs it and the others wait.
ensure() {
  local tool=$1
  declare -F "use_$tool" >/dev/null || fail "no tool is called $tool; see $0."
  if "use_$tool"; then return; fi
  take_turn "$tool"
  if ! "use_$tool"; then
    part=$cache/.part-$tool
    rm -rf "$part"
    "get_$tool"
    "use_$tool" || fail "$tool was installed but cannot be used: remove it from $cache and try again."
  fi
  exec 9>&-
}

ensure rust
while [ $# -gt 0 ] && [ "$1" != -- ]; do
  ensure "$1"
  shift
done
if [ $# -gt 1 ]; then
  shift
  exec "$@"
fi
