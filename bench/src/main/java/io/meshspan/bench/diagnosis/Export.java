package io.meshspan.bench.diagnosis;

import com.google.protobuf.ByteString;

/** An OTLP request, and when it is sent, in nanoseconds from the start. */
record Export(long at, int spans, ByteString body) {}
