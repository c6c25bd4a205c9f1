package io.meshspan.watcher.kafka.connection;

import static org.apache.kafka.common.utils.Time.SYSTEM;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.LogContext;

/** Tries one address layer by layer. The admin client would only time out, or run out of memory. */
record Probe(InetSocketAddress address) {
  private static final LogContext LOG = new LogContext();
  private static final int LIMIT = 1 << 20;
  private static final int TLS_ALERT = 21;
  private static final int POLL_MILLIS = 100;

  /** An ApiVersions request. Its client ID is two line ends, so that HTTP servers answer too. */
  private static final byte[] GREETING = {
    0, 0, 0, 14, 0, 18, 0, 0, 0, 0, 0, 0, 0, 4, 13, 10, 13, 10
  };

  /** Loads the stores, and gets the token or ticket. */
  static ChannelBuilder login(Map<String, Object> settings) {
    return ClientUtils.createChannelBuilder(new AdminClientConfig(settings), SYSTEM, LOG);
  }

  MetadataResponse ask(Map<String, Object> settings) throws IOException, ConnectionException {
    boolean usesTls = String.valueOf(settings.get("security.protocol")).matches("(?i).*SSL");
    Map<String, Object> noSasl = new HashMap<>(settings);
    noSasl.put("security.protocol", usesTls ? "SSL" : "PLAINTEXT");
    var answer = address.isUnresolved() ? null : askVersions(noSasl);
    if (!(answer instanceof ApiVersionsResponse versions)) {
      throw new ConnectionException(identify(usesTls));
    } else if (versions.apiVersion(ApiKeys.METADATA.id) == null) {
      throw new ConnectionException("this is a controller's listener; use a broker's");
    }
    var request =
        new MetadataRequest.Builder(List.of(), false).build(newestOf(ApiKeys.METADATA, versions));
    if (send(settings, request) instanceof MetadataResponse metadata) {
      return metadata;
    }
    throw new ConnectionException("the listener expects a SASL login; check security.protocol");
  }

  /** Negotiates as a client does. Some services hang up on a request that is too old. */
  private AbstractResponse askVersions(Map<String, Object> settings) throws IOException {
    var answer =
        send(
            settings,
            new ApiVersionsRequest.Builder().build(ApiKeys.API_VERSIONS.latestVersion(false)));
    return answer instanceof ApiVersionsResponse refusal
            && refusal.data().errorCode() == Errors.UNSUPPORTED_VERSION.code()
        ? send(
            settings,
            new ApiVersionsRequest.Builder().build(newestOf(ApiKeys.API_VERSIONS, refusal)))
        : answer;
  }

  private static short newestOf(ApiKeys key, ApiVersionsResponse versions) {
    var offered = versions.apiVersion(key.id);
    return (short) (offered == null ? 0 : Math.min(offered.maxVersion(), key.latestVersion(false)));
  }

  /** Returns null if there is no answer, or it is too large for Kafka. */
  private AbstractResponse send(Map<String, Object> settings, AbstractRequest request)
      throws IOException {
    var header = new RequestHeader(request.apiKey(), request.version(), "meshspan-watcher", 0);
    try (var metrics = new Metrics();
        var selector =
            new Selector(LIMIT, -1, metrics, SYSTEM, "", Map.of(), false, login(settings), LOG)) {
      selector.connect("0", address, -1, -1);
      boolean mayBeHttp = "PLAINTEXT".equals(settings.get("security.protocol"));
      long left = mayBeHttp ? 6000 : 8000; // leaves time to identify it
      boolean isSent = false;
      while (selector.disconnected().isEmpty() && left > 0) {
        if (!isSent && selector.isChannelReady("0")) {
          selector.send(new NetworkSend("0", request.toSend(header)));
          isSent = true;
        }
        long start = SYSTEM.hiResClockMs();
        selector.poll(POLL_MILLIS);
        // The rest is this JVM's own work, which takes long at a start with little processor time.
        left -= Math.min(POLL_MILLIS, SYSTEM.hiResClockMs() - start);
        for (var received : selector.completedReceives()) {
          return AbstractResponse.parseResponse(received.payload(), header);
        }
      }
      var state = selector.disconnected().get("0");
      if (state == null && (!mayBeHttp || request instanceof MetadataRequest)) {
        throw new SocketTimeoutException();
      } else if (state != null && state.exception() != null) {
        throw state.exception();
      }
      return null;
    }
  }

  /** Tells by the first byte of an answer what listens at an address. */
  private String identify(boolean usesTls) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(address, 2000);
      socket.setSoTimeout(2000);
      socket.getOutputStream().write(GREETING);
      int first = socket.getInputStream().read();
      if (first == TLS_ALERT && !usesTls) {
        return "the listener expects TLS; set security.protocol to SSL or SASL_SSL";
      } else if (first == TLS_ALERT) {
        return "the client certificate is missing or refused, or this is not Kafka; check ssl.keystore.location and the port";
      } else if (first == 0 && usesTls) {
        return "the listener does not use TLS; set security.protocol to PLAINTEXT or SASL_PLAINTEXT";
      }
      return "the server does not answer as Kafka does; check the port and security.protocol";
    }
  }
}
