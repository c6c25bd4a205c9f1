package io.meshspan.sdk.export;

import io.meshspan.sdk.threads.DaemonThreads;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;

/**
 * A blocking HTTP/1.1 connection that stays open until a request fails. For one request at a time;
 * any thread may close it.
 */
final class Http1Connection {
  /** A firewall may forget an idle connection without telling either end. */
  private static final long MAX_IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);

  private final HttpSenderConfig settings;
  private final Proxy proxy;
  private final SSLContext tls; // null for plain HTTP
  private final long timeoutNanos;
  private final Connector connector;
  private final Thread watchdog = DaemonThreads.create("meshspan-timeouts", this::watch);
  private InputStream in;
  private OutputStream out;
  private volatile long requestStart;
  private volatile boolean isBusy;

  Http1Connection(HttpSenderConfig settings, Proxy proxy, SSLContext tls, Connector connector) {
    this.connector = connector;
    this.settings = settings;
    this.proxy = proxy;
    this.tls = tls;
    this.timeoutNanos = TimeUnit.NANOSECONDS.convert(settings.getTimeout());
  }

  /** The timeout counts from {@code start}, a value of {@link System#nanoTime}. */
  HttpResponse post(String head, MessageWriter body, long start) throws IOException {
    requestStart = start;
    isBusy = true;
    boolean isWritten = false;
    boolean keepsAlive = false;
    try {
      if (out == null) {
        open(settings.getEndpoint());
      }
      out.write(head.getBytes(StandardCharsets.US_ASCII));
      body.writeMessage(out);
      out.flush();
      isWritten = true;
      Http1Response response = new Http1Response(in);
      HttpStatusException.throwUnlessOk(
          settings.getEndpoint(),
          response.status(),
          response.message(),
          response::header,
          response::readBody);
      byte[] content = response.readBody(Math.toIntExact(settings.getMaxResponseBodySize()));
      keepsAlive = response.keepsAlive();
      return new ReceivedResponse(response.status(), content);
    } catch (IOException e) {
      if (!isOverdue()) {
        throw e;
      }
      // A backend that has not received the request is handled like a failed connection.
      throw isWritten ? new NoAnswerException() : new IOException("timeout");
    } finally {
      isBusy = false;
      if (!keepsAlive) {
        close();
      }
    }
  }

  private void open(URI url) throws IOException {
    watchdog.start();
    long millis = Math.min(settings.getConnectTimeout().toMillis(), timeoutNanos / 1_000_000);
    Socket socket = connector.connect(url, proxy, (int) Math.min(millis, Integer.MAX_VALUE));
    if (tls != null) {
      socket = Connector.secure(socket, url.getHost(), tls);
    }
    in = new BufferedInputStream(socket.getInputStream());
    out = new BufferedOutputStream(socket.getOutputStream(), 32 << 10);
  }

  /** A write has no timeout of its own. Sleeps at most one timeout, so no request must wake it. */
  private void watch() {
    while (!connector.isClosed()) {
      long left = (isBusy ? timeoutNanos : MAX_IDLE_NANOS) - (System.nanoTime() - requestStart);
      if (left > 0) {
        DaemonThreads.park(Math.min(left, timeoutNanos));
      } else {
        close();
      }
    }
  }

  /** Called after a failed request. A rejection of the spans is not the address's fault. */
  void failed(IOException failure) {
    if (!FailedExport.isRejection(failure)) {
      connector.avoidAddress();
    }
  }

  boolean isOverdue() {
    return System.nanoTime() - requestStart >= timeoutNanos;
  }

  boolean isOpenWith(SSLContext context) {
    return !connector.isClosed() && context == tls;
  }

  void close() {
    connector.close();
    LockSupport.unpark(watchdog);
  }
}
