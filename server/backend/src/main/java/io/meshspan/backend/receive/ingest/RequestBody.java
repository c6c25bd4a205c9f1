package io.meshspan.backend.receive.ingest;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpObject;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.stream.SubscriptionOption;
import io.meshspan.backend.receive.ingest.MessageBudget.Reservation;
import java.util.concurrent.CompletableFuture;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Collects the body of a request. A rejected body is discarded up to its end: after an earlier
 * response, many clients report a broken connection instead of the status.
 */
final class RequestBody implements Subscriber<HttpObject> {
  private final CompletableFuture<RequestBody> complete = new CompletableFuture<>();
  private final Reservation reservation;
  private final long declaredBytes;
  private final int maxBytes;
  private final MessageBuffer buffer;
  private long receivedBytes;
  private RejectedMessageException rejection; // null while the body is collected

  private RequestBody(Reservation reservation, long declaredBytes, int maxBytes) {
    this.reservation = reservation;
    this.declaredBytes = declaredBytes;
    this.maxBytes = maxBytes;
    this.buffer = new MessageBuffer(reservation, maxBytes);
    buffer.expect(declaredBytes);
  }

  /** Completes at the end of the request; fails if the client disconnects or times out. */
  static CompletableFuture<RequestBody> read(
      HttpRequest request, Reservation reservation, int prefixBytes) {
    RequestBody body =
        new RequestBody(
            reservation, request.headers().contentLength(), reservation.maxBytes() + prefixBytes);
    request.subscribe(body, SubscriptionOption.WITH_POOLED_OBJECTS);
    return body.complete;
  }

  long receivedBytes() {
    return receivedBytes;
  }

  /** Returns the body, once. */
  byte[] take() throws RejectedMessageException {
    if (rejection != null) {
      throw rejection;
    }
    return buffer.take();
  }

  @Override
  public void onSubscribe(Subscription subscription) {
    subscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(HttpObject part) {
    if (part instanceof HttpData data) {
      try (data) {
        append(data);
      }
    }
  }

  private void append(HttpData data) {
    receivedBytes += data.length();
    // This overrides an earlier "no room", since a retry cannot succeed.
    if (Math.max(declaredBytes, receivedBytes) > maxBytes) {
      reject(reservation.tooLarge());
    } else if (rejection == null) {
      try {
        buffer.append(data.byteBuf().nioBuffer());
      } catch (RejectedMessageException e) {
        reject(e);
      }
    }
  }

  private void reject(RejectedMessageException reason) {
    rejection = reason;
    buffer.clear();
    reservation.close();
  }

  @Override
  public void onError(Throwable cause) {
    buffer.clear();
    complete.completeExceptionally(cause);
  }

  @Override
  public void onComplete() {
    complete.complete(this);
  }
}
