package io.meshspan.sdk.export;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Opens one socket. Any thread may close it. Public only for the agent. */
public final class Connector {
  private final ReceiverAddresses receiver;
  private Socket socket;
  private InetAddress connected; // null before a connection, and with a proxy
  private volatile boolean isClosed;

  /** Knows of no earlier failure. */
  public Connector() {
    this(new ReceiverAddresses());
  }

  /** Shares what is known of the addresses with other connections. */
  public Connector(ReceiverAddresses receiver) {
    this.receiver = receiver;
  }

  /** Tries the host's addresses in turn, each for an equal share of the timeout. */
  public Socket connect(URI url, Proxy proxy, int timeoutMillis) throws IOException {
    int defaultPort = url.getScheme().equals("https") ? 443 : 80;
    int port = url.getPort() < 0 ? defaultPort : url.getPort();
    if (proxy.type() != Proxy.Type.DIRECT) {
      Socket tunnel = newSocket(proxy);
      tunnel.connect(InetSocketAddress.createUnresolved(url.getHost(), port), timeoutMillis);
      return tunnel;
    }
    List<InetAddress> addresses = receiver.resolve(url.getHost());
    IOException failure = null;
    for (InetAddress address : addresses) {
      var target = new InetSocketAddress(address, port);
      Socket attempt = newSocket(proxy);
      try {
        attempt.connect(target, Math.max(1, timeoutMillis / addresses.size()));
        attempt.setTcpNoDelay(true);
        connected = address;
        return attempt;
      } catch (IOException e) {
        receiver.failed(address);
        attempt.close();
        if (failure == null) {
          failure = new IOException("Failed to connect to " + target + ": " + e.getMessage(), e);
        }
      }
    }
    throw failure;
  }

  /** Starts TLS, and checks that the server's certificate names the host. */
  public static Socket secure(Socket plain, String host, SSLContext tls) throws IOException {
    var socket =
        (SSLSocket) tls.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    try {
      socket.startHandshake();
      return socket;
    } catch (SSLException e) {
      boolean isOtherHost = FailedExport.OTHER_HOST.matcher(e.toString()).find();
      throw isOtherHost ? new SSLException("Hostname " + host + " not verified", e) : e;
    }
  }

  private synchronized Socket newSocket(Proxy proxy) throws IOException {
    if (isClosed) {
      throw new IOException("Socket closed");
    }
    socket = new EarlyResponseSocket(proxy);
    return socket;
  }

  /** Makes the next connection start at another address. For the thread that has connected. */
  void avoidAddress() {
    if (connected != null) {
      receiver.failed(connected);
    }
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Ends a blocked connect, read or write. Bypasses TLS, whose close would wait for a write. */
  synchronized void close() {
    isClosed = true;
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      // The socket is released all the same.
    }
  }

  /**
   * Leaves a write's failure to the next read. A server may respond, as with 413, and close without
   * reading the body. TLS would discard that response after a failed write.
   */
  private static final class EarlyResponseSocket extends Socket {
    EarlyResponseSocket(Proxy proxy) {
      super(proxy);
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
      return new FilterOutputStream(super.getOutputStream()) {
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          try {
            out.write(bytes, offset, length);
          } catch (IOException e) {
            if (isClosed()) {
              throw e;
            }
          }
        }
      };
    }
  }
}
