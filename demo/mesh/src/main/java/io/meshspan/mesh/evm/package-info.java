/**
 * Ethereum's virtual machine and its state. The machine is revm, a Rust library, which {@code
 * src/main/rust} compiles to WebAssembly and the build to JVM bytecode. The state is a Merkle
 * Patricia trie in Java.
 */
package io.meshspan.mesh.evm;
