package io.meshspan.cli.transfer;

import java.time.Instant;
import java.util.Optional;

/**
 * Which traces to export: the newest that have a span in a time range.
 *
 * @param service of that span; empty for all
 * @param limit 1 or more
 */
record ExportSelection(Instant from, Instant to, Optional<String> service, int limit) {}
