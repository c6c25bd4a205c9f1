package io.meshspan.backend.diagnosis.finding;

import io.meshspan.store.TraceId;

/**
 * A change that may cause findings, such as a new process.
 *
 * @param subject a node, or {@link Report#MESH}
 */
public record Change(long at, String subject, String sentence, TraceId trace) {}
