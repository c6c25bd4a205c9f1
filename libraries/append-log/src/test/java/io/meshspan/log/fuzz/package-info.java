/** A seeded mutation fuzzer for the parsers of all modules. Start with {@code FuzzTarget}. */
package io.meshspan.log.fuzz;
