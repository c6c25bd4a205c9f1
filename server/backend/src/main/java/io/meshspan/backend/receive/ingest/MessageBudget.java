package io.meshspan.backend.receive.ingest;

import io.meshspan.backend.receive.ingest.RejectedMessageException.Kind;

/**
 * Limits the bytes of each message, and of all messages in flight. Thread-safe.
 *
 * <p>Bytes are reserved as they arrive, so a client cannot block others by announcing a length.
 */
public final class MessageBudget {
  /** This fraction is kept for spans: a message of the default maximum size needs all the rest. */
  private static final int SPANS_SHARE = 5;

  private final int maxMessageBytes;
  private final long onlyForSpans;
  private long freeBytes;

  public MessageBudget(ReceiveLimits limits) {
    this.maxMessageBytes = limits.messageBytes();
    this.freeBytes = limits.inFlightBytes();
    this.onlyForSpans = Math.min(freeBytes / SPANS_SHARE, freeBytes - maxMessageBytes);
  }

  /** Starts an empty reservation. */
  public Reservation open() {
    return new Reservation(0);
  }

  /** Starts an empty reservation for logs or metrics, which leaves room for spans. */
  Reservation openForOtherSignal() {
    return new Reservation(onlyForSpans);
  }

  /** The bytes reserved for one message: the larger of its received and its decompressed size. */
  public final class Reservation implements AutoCloseable {
    private final long keptFree;
    private long reserved;

    private Reservation(long keptFree) {
      this.keptFree = keptFree;
    }

    int maxBytes() {
      return maxMessageBytes;
    }

    /**
     * Raises the reservation, at most to the limit for a message. A failure releases it in the same
     * step, so that one of several competing messages always completes.
     */
    public void growTo(long bytes) throws RejectedMessageException {
      synchronized (MessageBudget.this) {
        long more = Math.max(0, Math.min(bytes, maxMessageBytes) - reserved);
        if (more > Math.max(0, freeBytes - keptFree)) {
          close();
          throw new RejectedMessageException(
              Kind.NO_ROOM, "too many batches arrive at once: send this one again later");
        }
        freeBytes -= more;
        reserved += more;
      }
    }

    // Keep the words "too large": over gRPC, Meshspan's SDK splits a batch when it sees them.
    RejectedMessageException tooLarge() {
      String limit =
          maxMessageBytes % (1 << 20) == 0
              ? (maxMessageBytes >> 20) + " MiB"
              : maxMessageBytes + " bytes";
      return new RejectedMessageException(
          Kind.TOO_LARGE,
          "the message is too large: the limit is "
              + limit
              + ", also after decompression; send smaller batches, or raise --max-message-size");
    }

    /** Releases the bytes. Idempotent. */
    @Override
    public void close() {
      synchronized (MessageBudget.this) {
        freeBytes += reserved;
        reserved = 0;
      }
    }
  }
}
