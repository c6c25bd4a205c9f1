package io.meshspan.diagnosis.finding;

import io.meshspan.store.model.TraceId;

/**
 * A change that may cause findings, such as a new process.
 *
 * @param subject a node, or {@code mesh}
 */
public record Change(long at, String subject, String sentence, TraceId trace) {}
