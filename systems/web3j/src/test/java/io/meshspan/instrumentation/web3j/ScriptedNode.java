package io.meshspan.instrumentation.web3j;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Hash;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.http.HttpService;
import org.web3j.utils.Numeric;

/** A traced client whose replies and clock the test sets, for cases that a real node makes rare. */
final class ScriptedNode extends HttpService {
  static final String CONTRACT = "0x" + "c0".repeat(20);

  /** Pending transactions are remembered across services, so each test needs its own account. */
  private static final AtomicInteger KEYS = new AtomicInteger(100);

  final Credentials account = Credentials.create(String.valueOf(KEYS.incrementAndGet()));
  final InMemorySpanExporter exported = InMemorySpanExporter.create();
  final Web3j web3j;
  volatile long nanoTime;
  private volatile String reply;

  ScriptedNode() {
    this("node.invalid");
  }

  ScriptedNode(String host) {
    super("https://user:password@" + host + "/v3/key");
    var tracers =
        SdkTracerProvider.builder().addSpanProcessor(SimpleSpanProcessor.create(exported)).build();
    OpenTelemetry sdk = OpenTelemetrySdk.builder().setTracerProvider(tracers).build();
    web3j =
        Web3j.build(
            new TracedService(this, new Endpoint(this, sdk, Signatures.STANDARD, () -> nanoTime)));
  }

  @Override
  protected InputStream performIO(String request) throws IOException {
    if (reply == null) {
      throw new IOException("cannot POST " + getUrl());
    }
    return new ByteArrayInputStream(reply.replace('\'', '"').getBytes(UTF_8));
  }

  /** JSON with single quotes; null makes requests throw. */
  Web3j replying(String json) {
    reply = json;
    return web3j;
  }

  String sign(long nonce, long fee) {
    var transaction =
        RawTransaction.createTransaction(
            BigInteger.valueOf(nonce),
            BigInteger.valueOf(fee),
            BigInteger.valueOf(50_000),
            CONTRACT,
            "0xa9059cbb");
    return Numeric.toHexString(TransactionEncoder.signMessage(transaction, 1337L, account));
  }

  /** Returns the hash. */
  String accept(long nonce, long fee) throws IOException {
    String signed = sign(nonce, fee);
    return replying("{'result':'" + Hash.sha3(signed) + "'}")
        .ethSendRawTransaction(signed)
        .send()
        .getResult();
  }

  Map<String, Object> reject(long nonce, long fee, String message) throws IOException {
    replying("{'error':{'code':-32000,'message':'" + message + "'}}")
        .ethSendRawTransaction(sign(nonce, fee))
        .send();
    return last();
  }

  Map<String, Object> poll(String hash) throws IOException {
    replying("{'result':null}").ethGetTransactionReceipt(hash).send();
    return last();
  }

  void commit(String hash) throws IOException {
    replying(
            "{'result':{'blockNumber':'0x7','status':'0x1','gasUsed':'0x9','effectiveGasPrice':'0x64'}}")
        .ethGetTransactionReceipt(hash)
        .send();
  }

  /** The attributes of the span that ended last. */
  Map<String, Object> last() {
    List<SpanData> spans = exported.getFinishedSpanItems();
    Map<String, Object> attributes = new HashMap<>();
    spans
        .get(spans.size() - 1)
        .getAttributes()
        .forEach((key, value) -> attributes.put(key.getKey(), value));
    return attributes;
  }
}
