package io.meshspan.instrumentation.web3j;

import io.meshspan.api.Meshspan;
import io.meshspan.api.contract.CallMode;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.web3j.protocol.Web3jService;
import org.web3j.protocol.core.BatchRequest;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.http.HttpService;

/** The node behind one service, and what its replies have shown of the chain. Thread-safe. */
final class Endpoint {
  private static final AttributeKey<String> SYSTEM = AttributeKey.stringKey("rpc.system.name");
  private static final AttributeKey<String> METHOD = AttributeKey.stringKey("rpc.method");
  private static final AttributeKey<String> HOST = AttributeKey.stringKey("server.address");
  private static final AttributeKey<Long> PORT = AttributeKey.longKey("server.port");
  private static final Pattern ORIGIN =
      Pattern.compile(
          "(?i)http(s?)://(?:[^/?#]*@)?([\\w.-]+|\\[[\\w:.]+])(?::(\\d{1,5}))?(?:[/?#]|$)");

  final Meshspan meshspan;
  final Tracer tracer;
  final Signatures signatures;
  final LongSupplier nanoTime;

  /** In wei per gas; negative until a reply shows it. */
  volatile double marketFee = -1;

  private final Accounts accounts = new Accounts();
  private final String host;
  private final long port;

  /** Keeps no reference to the service. */
  Endpoint(
      Web3jService service,
      OpenTelemetry openTelemetry,
      Signatures signatures,
      LongSupplier nanoTime) {
    this.meshspan = Meshspan.of(openTelemetry);
    this.tracer = openTelemetry.getTracer("io.meshspan.web3j");
    this.signatures = signatures;
    this.nanoTime = nanoTime;
    Matcher url =
        ORIGIN.matcher(service instanceof HttpService http ? String.valueOf(http.getUrl()) : "");
    if (url.lookingAt()) {
      host = Hosts.masked(url.group(2));
      port =
          url.group(3) != null ? Long.parseLong(url.group(3)) : url.group(1).isEmpty() ? 80 : 443;
    } else {
      host = null;
      port = 0;
    }
  }

  Account account(String address) {
    return accounts.of(address);
  }

  /** Starts the span of a request or a batch. */
  Exchange start(Object sent) {
    if (sent instanceof BatchRequest batch) {
      return describe(new Batch(this, batch), null);
    }
    Request<?, ?> request = (Request<?, ?>) sent;
    // Even a malformed request needs a span: below it, the extension removes the path of the URL.
    Exchange typed = ActiveRequest.GUARD.get(() -> startTyped(request), null);
    return typed != null
        ? typed
        : describe(
            new NodeRequest(this, request.getMethod(), reply -> learn(request, reply)),
            request.getMethod());
  }

  /** Returns null unless the request concerns a transaction or a contract. */
  Exchange startTyped(Request<?, ?> request) {
    Object first = parameter(request, 0);
    Exchange exchange =
        switch (String.valueOf(request.getMethod())) {
          case "eth_sendRawTransaction", "eth_sendTransaction" ->
              new Submission(this, TransactionFields.of(first));
          case "eth_getTransactionReceipt" -> ReceiptPoll.start(first);
          case "eth_call" -> TrialCall.start(this, request, CallMode.READ);
          case "eth_estimateGas" -> TrialCall.start(this, request, CallMode.ESTIMATE);
          default -> null;
        };
    return exchange == null ? null : describe(exchange, request.getMethod());
  }

  private Exchange describe(Exchange exchange, String method) {
    Span span = exchange.span().setAttribute(SYSTEM, "jsonrpc").setAttribute(METHOD, method);
    if (host != null) {
      span.setAttribute(HOST, host).setAttribute(PORT, (Long) port);
    }
    return exchange;
  }

  private void learn(Request<?, ?> request, Reply reply) {
    if ("eth_gasPrice".equals(request.getMethod())) {
      marketFee = (double) Hex.quantity(reply.result());
    } else if ("eth_getTransactionCount".equals(request.getMethod())
        && parameter(request, 0) instanceof String address) {
      long count = Hex.quantity(reply.result());
      account(address).counted(count, !"pending".equals(parameter(request, 1)));
      Senders.nonceRead(address, count);
    }
  }

  /** Returns null if there is none. */
  static Object parameter(Request<?, ?> request, int index) {
    List<?> all = request.getParams();
    return all == null || all.size() <= index ? null : all.get(index);
  }
}
