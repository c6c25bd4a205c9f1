package io.meshspan.sdk.inflight;

import java.time.Duration;

/**
 * An open span.
 *
 * @param name its name at that moment
 * @param service the resource's {@code service.name}
 * @param traceId 32 hexadecimal digits
 * @param spanId 16 hexadecimal digits
 * @param age the time since its start
 * @param thread the name of the thread that started it; {@code #} and the thread ID if it has no
 *     name or has ended; empty if unknown
 */
public record OpenSpan(
    String name, String service, String traceId, String spanId, Duration age, String thread) {}
