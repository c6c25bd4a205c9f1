package io.meshspan.cli.up;

import io.meshspan.backend.MessageLimit;
import io.meshspan.cli.common.UserErrorException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options for the receivers of spans. */
final class ReceiveOptions {
  private final long heapBytes;

  @Option(
      names = "--max-message-size",
      paramLabel = "SIZE",
      converter = SizeConverter.Message.class,
      description =
          "Largest request with spans, before and after decompression, from 1m to 1g. Needs 16"
              + " times as much heap (default: 64m, or less if the heap is below 1 GB).")
  private Long messageBytes;

  ReceiveOptions(long heapBytes) {
    this.heapBytes = heapBytes;
  }

  MessageLimit limit() {
    if (messageBytes == null) {
      return new MessageLimit(MessageLimit.DEFAULT_BYTES, heapBytes);
    }
    MessageLimit limit = new MessageLimit(messageBytes.intValue(), heapBytes);
    if (limit.bytes() < limit.wantedBytes()) {
      throw new UserErrorException("--max-message-size: the " + smallHeap(limit));
    }
    return limit;
  }

  /** A line for the user if the heap lowers the default limit. */
  Optional<String> notice() {
    MessageLimit limit = limit();
    return limit.bytes() < limit.wantedBytes()
        ? Optional.of("The " + smallHeap(limit))
        : Optional.empty();
  }

  private static String smallHeap(MessageLimit limit) {
    return "heap limits a message to %s MiB; for %s MiB, set JAVA_TOOL_OPTIONS=-Xmx%sm"
        .formatted(limit.bytes() >> 20, limit.wantedBytes() >> 20, limit.neededHeapBytes() >> 20);
  }
}
