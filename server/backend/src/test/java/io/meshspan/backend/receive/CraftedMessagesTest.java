package io.meshspan.backend.receive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.sun.management.ThreadMXBean;
import io.meshspan.backend.SentSpans;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.otlp.OtlpDecoder;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** Small valid messages that are crafted to take much time or memory. */
final class CraftedMessagesTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final OtlpDecoder decoder = new OtlpDecoder(ReceiveLimits.standard());

  @Test
  void deeplyNestedJsonObjectsTakeLittleMemory() throws Exception {
    int deep = 300;
    int count = 30_000;
    String message =
        "{\"resourceSpans\":[{\"resource\":{\"attributes\":[{\"key\":\"k\",\"value\":"
            + "{\"arrayValue\":{\"values\":[".repeat(deep)
            + "{},".repeat(count)
            + "{}"
            + "]}}".repeat(deep)
            + "}]}}]}";
    byte[] body = message.getBytes(StandardCharsets.UTF_8);
    long before = THREADS.getCurrentThreadAllocatedBytes();
    decoder.decodeJson(body);
    assertThat(THREADS.getCurrentThreadAllocatedBytes() - before).isLessThan(1_000L * count);
  }

  @Test
  void aListInManyFieldsIsRejectedEarly() {
    ByteString part = ByteString.copyFrom(new byte[] {5 << 3 | 2, 2, 1 << 3 | 2, 0});
    ByteString parts = ByteString.copyFrom(Collections.nCopies(200_000, part));
    UnknownFieldSet value =
        UnknownFieldSet.newBuilder()
            .addField(2, UnknownFieldSet.Field.newBuilder().addLengthDelimited(parts).build())
            .build();
    Span.Builder span =
        SentSpans.span(8, "raft.commit")
            .addAttributes(KeyValue.newBuilder().setKey("k").setUnknownFields(value));
    byte[] message = SentSpans.of("node-1", span).toByteArray();
    assertThatThrownBy(() -> decoder.decode(message))
        .isInstanceOf(RejectedMessageException.class)
        .hasMessageContaining("too many fields");
  }
}
