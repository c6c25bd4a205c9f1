package io.meshspan.backend.receive;

import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.DecoratingHttpServiceFunction;
import com.linecorp.armeria.server.HttpService;
import io.meshspan.backend.grpc.GrpcMessage;
import io.meshspan.backend.grpc.GrpcResponse;
import io.meshspan.backend.http.PlainText;
import io.meshspan.backend.receive.ingest.ArrivalCounter;
import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.ExporterReports;
import io.meshspan.backend.receive.ingest.HeapGuard;
import io.meshspan.backend.receive.ingest.Ingest;
import io.meshspan.backend.receive.ingest.IngestCodec;
import io.meshspan.backend.receive.ingest.IngestService;
import io.meshspan.backend.receive.ingest.MessageBudget;
import io.meshspan.backend.receive.ingest.MessageSink;
import io.meshspan.backend.receive.ingest.PlainTextCodec;
import io.meshspan.backend.receive.ingest.ProtocolCounts;
import io.meshspan.backend.receive.ingest.ReceiveCounter;
import io.meshspan.backend.receive.ingest.ReceiveCounts;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.jaeger.JaegerThriftDecoder;
import io.meshspan.backend.receive.jaeger.JaegerUdpReceiver;
import io.meshspan.backend.receive.logs.LogIngest;
import io.meshspan.backend.receive.otlp.DiscardedMetrics;
import io.meshspan.backend.receive.otlp.OtlpDecoder;
import io.meshspan.backend.receive.otlp.OtlpGrpcCodec;
import io.meshspan.backend.receive.otlp.OtlpHttpCodec;
import io.meshspan.backend.receive.otlp.OtlpLogsDecoder;
import io.meshspan.backend.receive.otlp.SignalDecoder;
import io.meshspan.backend.receive.zipkin.ZipkinJsonDecoder;
import io.meshspan.backend.receive.zipkin.ZipkinProtobufDecoder;
import io.meshspan.backend.receive.zipkin.ZipkinThriftDecoder;
import io.meshspan.backend.task.TaskMonitor;
import io.meshspan.model.Arrivals;
import io.meshspan.store.SpanStore;
import io.meshspan.store.model.Span;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.time.Clock;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The HTTP services and the UDP port that store spans. Thread-safe. */
public final class Receivers {
  /** Path of OTLP's gRPC method. */
  public static final String GRPC_PATH =
      "/opentelemetry.proto.collector.trace.v1.TraceService/Export";

  /** Path of OTLP over HTTP. */
  public static final String HTTP_PATH = "/v1/traces";

  public static final String LOGS_PATH = "/v1/logs";
  public static final String METRICS_PATH = "/v1/metrics";
  public static final String ZIPKIN_PATH = "/api/v2/spans";
  public static final String ZIPKIN_V1_PATH = "/api/v1/spans";
  public static final String JAEGER_PATH = "/api/traces";

  private final SpanStore store;
  private final ReceiveLimits limits;
  private final UnaryOperator<Span> normalizer;
  private final Consumer<List<Span>> observer;
  private final MessageBudget budget;
  private final Map<Protocol, ReceiveCounter> counters = new EnumMap<>(Protocol.class);
  private final OtlpDecoder otlp;
  private final LogIngest logs;
  private final DiscardedMetrics metrics = new DiscardedMetrics();
  private final ExporterReports reports = new ExporterReports(Clock.systemUTC());
  private final ArrivalCounter arrivals = new ArrivalCounter(Clock.systemUTC());

  /**
   * @param store not closed by this class
   * @param normalizer completes each span before it is stored
   * @param observer receives every batch with new spans or {@link io.meshspan.store.model.LogSpans}
   *     after it was stored, on the thread that stored it; must be fast and not throw
   */
  public Receivers(
      SpanStore store,
      ReceiveLimits limits,
      UnaryOperator<Span> normalizer,
      Consumer<List<Span>> observer) {
    this.store = store;
    this.limits = limits.guardedBy(new HeapGuard());
    this.normalizer = normalizer;
    this.observer = observer;
    this.budget = new MessageBudget(limits);
    this.otlp = new OtlpDecoder(this.limits);
    this.logs = new LogIngest(store, observer);
    for (Protocol each : Protocol.values()) {
      counters.put(each, new ReceiveCounter());
    }
  }

  private Ingest ingest(Protocol protocol) {
    return new Ingest(store, counters.get(protocol), arrivals, normalizer, observer);
  }

  /** OTLP over gRPC, for {@link #GRPC_PATH}. */
  public HttpService grpc() {
    return grpc(otlp, ingest(Protocol.OTLP_GRPC), HTTP_PATH);
  }

  private HttpService grpc(SignalDecoder decoder, MessageSink sink, String httpPath) {
    OtlpGrpcCodec codec = new OtlpGrpcCodec(decoder);
    IngestService service =
        service(
            sink,
            Map.of(
                MediaType.create("application", "grpc"), codec,
                MediaType.create("application", "grpc+proto"), codec));
    return (context, request) ->
        GrpcMessage.isCall(request)
            ? service.serve(context, request)
            : GrpcResponse.notGrpc(
                "This is a gRPC method (POST, application/grpc). For OTLP over HTTP, use "
                    + httpPath
                    + ".");
  }

  /** Responds to all other gRPC methods. */
  public HttpService unknownGrpcMethod() {
    return GrpcResponse.unimplemented(
        "This port serves only " + GRPC_PATH + ", and the same for logs.");
  }

  /** OTLP over HTTP in protobuf or JSON, for {@link #HTTP_PATH}. */
  public HttpService http() {
    return http(otlp, ingest(Protocol.OTLP_HTTP));
  }

  private HttpService http(SignalDecoder decoder, MessageSink sink) {
    return service(
        sink,
        Map.of(
            OtlpHttpCodec.PROTOBUF, new OtlpHttpCodec(decoder, OtlpHttpCodec.PROTOBUF),
            OtlpHttpCodec.JSON, new OtlpHttpCodec(decoder, OtlpHttpCodec.JSON)));
  }

  /** OTLP logs and metrics over HTTP and gRPC, by path. */
  public Map<String, HttpService> otherSignals() {
    SignalDecoder records = new OtlpLogsDecoder(otlp, Clock.systemUTC());
    MessageSink keep = (bytes, message) -> logs.append(message.decode());
    MessageSink discard = (bytes, message) -> message.decode();
    return Map.of(
        LOGS_PATH,
        http(records, counted(Protocol.OTLP_HTTP, keep)),
        "/opentelemetry.proto.collector.logs.v1.LogsService/Export",
        grpc(records, counted(Protocol.OTLP_GRPC, keep), LOGS_PATH),
        METRICS_PATH,
        http(metrics, counted(Protocol.OTLP_HTTP, discard)),
        "/opentelemetry.proto.collector.metrics.v1.MetricsService/Export",
        grpc(metrics, counted(Protocol.OTLP_GRPC, discard), METRICS_PATH));
  }

  private MessageSink counted(Protocol protocol, MessageSink sink) {
    return (bytes, message) ->
        counters.get(protocol).count(bytes, () -> sink.store(bytes, message));
  }

  /** Log records since the start, by outcome. */
  public Map<String, Long> logRecords() {
    return logs.counts();
  }

  /** Data points of metrics since the start. */
  public long metricPointsDiscarded() {
    return metrics.count();
  }

  /** Zipkin spans in JSON or protobuf, for {@link #ZIPKIN_PATH}. */
  public HttpService zipkin() {
    return service(
            Protocol.ZIPKIN,
            Map.of(
                MediaType.create("application", "json"),
                new PlainTextCodec(new ZipkinJsonDecoder(limits)::parse),
                MediaType.create("application", "x-protobuf"),
                new PlainTextCodec(new ZipkinProtobufDecoder(limits)::parse)))
        .decorate(rejecting("x-thrift", "Thrift is Zipkin v1; post it to " + ZIPKIN_V1_PATH));
  }

  /** Zipkin spans of version 1 in JSON or Thrift, for {@link #ZIPKIN_V1_PATH}. */
  public HttpService zipkinV1() {
    return service(
            Protocol.ZIPKIN,
            Map.of(
                MediaType.create("application", "json"),
                new PlainTextCodec(new ZipkinJsonDecoder(limits)::parseV1),
                MediaType.create("application", "x-thrift"),
                new PlainTextCodec(new ZipkinThriftDecoder(limits)::parse)))
        .decorate(rejecting("x-protobuf", "Protobuf is Zipkin v2; post it to " + ZIPKIN_PATH));
  }

  private static DecoratingHttpServiceFunction rejecting(String subtype, String message) {
    return (service, context, request) ->
        request.contentType() != null && request.contentType().subtype().equals(subtype)
            ? PlainText.of(HttpStatus.UNSUPPORTED_MEDIA_TYPE, message)
            : service.serve(context, request);
  }

  /** Jaeger spans in Thrift's binary protocol, for {@link #JAEGER_PATH}. */
  public HttpService jaeger() {
    PlainTextCodec codec = new PlainTextCodec(new JaegerThriftDecoder(limits)::batch);
    return service(
        Protocol.JAEGER_HTTP,
        Map.of(
            MediaType.create("application", "x-thrift"), codec,
            MediaType.create("application", "vnd.apache.thrift.binary"), codec));
  }

  private IngestService service(Protocol protocol, Map<MediaType, IngestCodec> codecs) {
    return service(ingest(protocol), codecs);
  }

  private IngestService service(MessageSink sink, Map<MediaType, IngestCodec> codecs) {
    return new IngestService(sink, budget, codecs, reports);
  }

  /**
   * Opens a UDP port for Jaeger spans.
   *
   * @throws SocketException when the port cannot be opened
   */
  public JaegerUdpReceiver listenForJaeger(InetSocketAddress address, TaskMonitor monitor)
      throws SocketException {
    return JaegerUdpReceiver.start(
        address, ingest(Protocol.JAEGER_UDP), limits, counters.get(Protocol.JAEGER_UDP), monitor);
  }

  /**
   * Decodes spans in OTLP/JSON without storing them.
   *
   * @param problems receives a description of rejected spans and warnings, if some spans are valid
   * @throws IllegalArgumentException when the message or all of its spans are invalid; the message
   *     is for the client
   */
  public List<Span> decodeOtlpJson(byte[] message, Consumer<String> problems) {
    DecodedBatch batch;
    try {
      batch = otlp.decodeJson(message);
      batch.checkRoom();
    } catch (RejectedMessageException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    if (!batch.isFullSuccess()) {
      if (batch.spans().isEmpty()) {
        throw new IllegalArgumentException(batch.reasons());
      }
      problems.accept(batch.reasons());
    }
    return List.copyOf(batch.spans());
  }

  /** Spans received since the start. */
  public ReceiveCounts counts() {
    return ReceiveCounter.total(counters.values());
  }

  /** What each service has sent since the start. */
  public List<Arrivals> arrivals() {
    return arrivals.arrivals();
  }

  public List<ExporterReports.Report> exporters() {
    return reports.latest();
  }

  public Map<Protocol, ProtocolCounts> countsByProtocol() {
    Map<Protocol, ProtocolCounts> counts = new EnumMap<>(Protocol.class);
    counters.forEach((protocol, counter) -> counts.put(protocol, counter.counts()));
    return counts;
  }
}
