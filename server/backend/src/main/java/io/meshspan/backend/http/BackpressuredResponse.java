package io.meshspan.backend.http;

import com.linecorp.armeria.common.HttpObject;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpResponseWriter;
import com.linecorp.armeria.common.util.TimeoutMode;
import com.linecorp.armeria.server.ServiceRequestContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A streamed response that holds no more than one part in memory: {@link #send} blocks until the
 * client has read the part.
 *
 * <p>Not thread-safe.
 */
public final class BackpressuredResponse {
  private final HttpResponseWriter writer = HttpResponse.streaming();
  private final ServiceRequestContext context;
  private final Timeouts timeouts;
  private boolean started;

  public BackpressuredResponse(ServiceRequestContext context, Timeouts timeouts) {
    this.context = context;
    this.timeouts = timeouts;
  }

  /**
   * How long a client may take.
   *
   * @param part to read one part
   * @param whole to read the whole response
   */
  public record Timeouts(Duration part, Duration whole) {
    /** 30 seconds for a part, five minutes for the whole response. */
    public static Timeouts standard() {
      return new Timeouts(Duration.ofSeconds(30), Duration.ofMinutes(5));
    }
  }

  public HttpResponse response() {
    return writer;
  }

  /** Whether the client is still connected. */
  public boolean isOpen() {
    return writer.isOpen();
  }

  /**
   * Sends a part and waits until the client has read it. Disconnects slow clients.
   *
   * @return whether the client is still connected
   */
  public boolean send(HttpObject part) {
    if (!started) {
      started = true;
      // The server's request timeout covers the time to the first byte, not a large download.
      context.setRequestTimeout(TimeoutMode.SET_FROM_NOW, timeouts.whole);
    }
    if (!writer.tryWrite(part)) {
      return false;
    }
    try {
      // A client that has disconnected consumes nothing more: the end of the stream counts too.
      CompletableFuture.anyOf(writer.whenConsumed(), writer.whenComplete())
          .get(timeouts.part.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      abort(new SlowClientException(timeouts.part));
    } catch (InterruptedException e) {
      abort(e);
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      // The stream failed, so it is no longer open.
    }
    return writer.isOpen();
  }

  /** Sends the last part and completes the response. */
  public void end(HttpObject last) {
    if (writer.tryWrite(last)) {
      writer.close();
    }
  }

  public void end() {
    writer.close();
  }

  /** Resets the stream, so that the client does not take the response for complete. */
  public void abort(Throwable cause) {
    writer.close(cause);
  }

  private static final class SlowClientException extends Exception {
    SlowClientException(Duration timeout) {
      super("the client read nothing for " + timeout.toSeconds() + " s", null, false, false);
    }
  }
}
