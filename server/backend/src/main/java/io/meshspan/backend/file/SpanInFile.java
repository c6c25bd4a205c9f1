package io.meshspan.backend.file;

import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;

/**
 * A valid span as OTLP messages.
 *
 * @param place where it begins, such as "line 3, column 7"
 */
public record SpanInFile(Resource resource, InstrumentationScope scope, Span span, String place) {}
