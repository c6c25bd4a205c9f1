#!/bin/sh
# Compiles the EVM of this folder to WebAssembly, evm.wasm, which the build turns into JVM bytecode.
#   compile.sh            writes it
#   compile.sh --check    compares, and fails if the kept file is not what the sources give
# Needs cargo and rustc of version 1.96.0 with the target wasm32-unknown-unknown (rustup target add,
# or conda-forge's rust-std-wasm32-unknown-unknown): another version makes another, equally good file.
set -eu
cd "$(dirname "$0")"
built=${CARGO_TARGET_DIR:-$PWD/target}/wasm32-unknown-unknown/release/mesh_evm.wasm

# Panic messages name source files: by paths that are the same on every machine.
cargo fetch --quiet --locked
remap="--remap-path-prefix=$PWD=/evm"
for crates in "${CARGO_HOME:-$HOME/.cargo}"/registry/src/*; do
  remap="$remap --remap-path-prefix=$crates=/crates"
done
export RUSTFLAGS="$remap"
cargo build --quiet --release --locked --target wasm32-unknown-unknown

# The licences of all crates in it that are not Apache's, whose text is in every jar anyway.
cargo tree --target wasm32-unknown-unknown -e normal,no-proc-macro --prefix none --format '{p}|{l}' |
  sed 's/ (\*)$//' | sed -n '/Apache-2.0/!s/^\([^ ]*\) v\([^ |]*\)[^|]*|\(.\{1,\}\)$/\1-\2 \3/p' | sort -u |
  while read -r crate licence; do
    printf '=== %s (%s)\n\n' "$crate" "$licence"
    cat "${CARGO_HOME:-$HOME/.cargo}"/registry/src/*/"$crate"/[Ll][Ii][Cc][Ee][Nn][SsCc][Ee]* 2>/dev/null || true
    echo
  done >"$built.licences"

differs=
for pair in "$built evm.wasm" "$built.licences ../resources/META-INF/licenses/revm.txt"; do
  set -- "${1:-}" $pair
  if [ "$1" = --check ]; then
    cmp "$2" "$3" || differs=$3
  else
    mkdir -p "$(dirname "$3")"
    cat "$2" >"$3" # not its mode
  fi
done
if [ -n "$differs" ]; then
  echo "$differs is not what the sources give; run demo/mesh/src/main/rust/compile.sh" >&2
  exit 1
fi
