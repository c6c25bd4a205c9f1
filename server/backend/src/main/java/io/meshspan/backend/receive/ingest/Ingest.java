package io.meshspan.backend.receive.ingest;

import io.meshspan.backend.receive.ingest.RejectedMessageException.Kind;
import io.meshspan.store.AppendOutcome;
import io.meshspan.store.SpanStore;
import io.meshspan.store.model.Span;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Stores the spans of one protocol, and counts them. */
public final class Ingest implements MessageSink {
  private final SpanStore store;
  private final ReceiveCounter counter;
  private final ArrivalCounter arrivals;
  private final UnaryOperator<Span> normalizer;
  private final Consumer<List<Span>> observer;

  /**
   * @param normalizer completes each span before it is stored
   * @param observer receives batches with new spans after they were stored, on the thread that
   *     stored them
   */
  public Ingest(
      SpanStore store,
      ReceiveCounter counter,
      ArrivalCounter arrivals,
      UnaryOperator<Span> normalizer,
      Consumer<List<Span>> observer) {
    this.store = store;
    this.counter = counter;
    this.arrivals = arrivals;
    this.normalizer = normalizer;
    this.observer = observer;
  }

  /** Whether storing a message waits for the network. */
  public boolean isStoreRemote() {
    return store.isRemote();
  }

  /** Decodes a message. */
  public interface Decoding {
    DecodedBatch decode() throws RejectedMessageException;
  }

  /**
   * Stores a message.
   *
   * @param bytes received over the network
   * @return the batch, with the number of rejected spans; all others are stored
   */
  @Override
  public DecodedBatch store(long bytes, Decoding message) throws RejectedMessageException {
    return counter.count(bytes, () -> append(message.decode()));
  }

  private DecodedBatch append(DecodedBatch batch) throws RejectedMessageException {
    batch.checkRoom();
    batch.spans().replaceAll(normalizer);
    AppendOutcome outcome = store.append(batch.spans());
    if (outcome instanceof AppendOutcome.Refused refused) {
      throw rejected(refused.reason());
    }
    AppendOutcome.Stored stored = (AppendOutcome.Stored) outcome;
    rejectByStore(batch, RejectReason.TRACE_FULL, stored.beyondTraceLimit());
    rejectByStore(batch, RejectReason.TOO_LARGE, stored.beyondFragmentLimit());
    arrivals.add(batch);
    counter.addMessage(stored.added() + (long) stored.duplicates());
    batch.rejected().forEach(counter::addRejectedSpans);
    // Exporters send a batch again when they missed the response.
    if (!stored.completed().isEmpty()) {
      observer.accept(stored.completed());
    } else if (stored.added() > 0 && batch.spans().get(0).fragment().isEmpty()) {
      observer.accept(batch.spans());
    }
    return batch;
  }

  /** The store only counts what it refuses, so the service is known if the batch has just one. */
  private static void rejectByStore(DecodedBatch batch, RejectReason reason, long count) {
    batch.reject(reason, count);
    if (count > 0) {
      String service = batch.spans().get(0).resource().service();
      if (batch.spans().stream().allMatch(each -> each.resource().service().equals(service))) {
        batch.attribute(reason, count, service);
      }
    }
  }

  /** The error for a batch that the store has refused. */
  public static RejectedMessageException rejected(AppendOutcome.Reason reason) {
    return switch (reason) {
      case FULL ->
          new RejectedMessageException(
              Kind.NO_ROOM, "the store is full at the moment: send this batch again later");
      case UNAVAILABLE ->
          new RejectedMessageException(
              Kind.NO_ROOM, "the store's database does not answer: send this batch again later");
      case CLOSED ->
          new RejectedMessageException(
              Kind.ENDING, "the backend is shutting down: send this batch again later");
    };
  }
}
