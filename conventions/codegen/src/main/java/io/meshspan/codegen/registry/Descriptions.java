package io.meshspan.codegen.registry;

/**
 * The texts that describe an entry; empty if absent.
 *
 * @param brief one sentence
 * @param note further details
 * @param source definition of the operation: a section of a paper or a standard
 * @param links targets of the span's links
 */
public record Descriptions(String brief, String note, String source, String links) {}
