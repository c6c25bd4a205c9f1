/**
 * eBPF programs of a node. In the kernel, they count and time the system calls of the process, add
 * the longest to the span that made them, and probe disk syncs. Without permission, only the
 * message policy runs, in an interpreter of the same bytecode.
 *
 * <p>The programs are in {@code demo/mesh/src/main/ebpf}; their objects are resources of this
 * package. They are attached only to this process, and the kernel detaches them when it ends.
 * Failures never affect the application's spans.
 *
 * <p>Sources: RFC 9669 (instruction set); Linux, Documentation/bpf; libbpf's API.
 *
 * <p>Hot: {@code KernelContextStorage.attach}, {@code RunningSpans}.
 */
package io.meshspan.mesh.ebpf;
