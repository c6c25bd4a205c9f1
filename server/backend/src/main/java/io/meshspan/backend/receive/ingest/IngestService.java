package io.meshspan.backend.receive.ingest;

import com.linecorp.armeria.common.AggregatedHttpRequest;
import com.linecorp.armeria.common.ExchangeType;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.RoutingContext;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.http.PlainText;
import io.meshspan.backend.receive.ingest.MessageBudget.Reservation;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP service of a protocol. The content type of a request selects its codec. */
public final class IngestService implements HttpService {
  private static final Logger LOG = LoggerFactory.getLogger(IngestService.class);

  private final MessageSink ingest;
  private final MessageBudget budget;
  private final Map<MediaType, IngestCodec> codecs;
  private final ExporterReports reports;

  public IngestService(
      MessageSink ingest,
      MessageBudget budget,
      Map<MediaType, IngestCodec> codecs,
      ExporterReports reports) {
    this.reports = reports;
    this.ingest = ingest;
    this.budget = budget;
    this.codecs = codecs;
  }

  /** A response that is not streamed is cheaper. That of gRPC has trailers, and no length. */
  @Override
  public ExchangeType exchangeType(RoutingContext routing) {
    return routing.contentType() != null && routing.contentType().subtype().startsWith("grpc")
        ? ExchangeType.BIDI_STREAMING
        : ExchangeType.REQUEST_STREAMING;
  }

  @Override
  public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
    if (request.method() != HttpMethod.POST) {
      return PlainText.methodNotAllowed("POST", "Send spans with POST.");
    }
    // No default codec: browsers let other sites post text and forms without a CORS check.
    MediaType type = request.contentType();
    Optional<IngestCodec> codec =
        codecs.entrySet().stream()
            .filter(each -> type != null && type.is(each.getKey()))
            .map(Map.Entry::getValue)
            .findFirst();
    if (codec.isEmpty()) {
      return PlainText.of(
          HttpStatus.UNSUPPORTED_MEDIA_TYPE,
          codecs.keySet().stream()
              .map(MediaType::toString)
              .sorted()
              .collect(Collectors.joining(" or ", "Content-Type must be ", ".")));
    }
    Reservation reservation =
        ingest instanceof Ingest ? budget.open() : budget.openForOtherSignal();
    return HttpResponse.of(
        RequestBody.read(request, reservation, codec.get().prefixBytes())
            .thenApplyAsync(
                body -> ingest(request.headers(), body, reservation, codec.get()),
                context.blockingTaskExecutor())
            .whenComplete((response, thrown) -> reservation.close()));
  }

  private HttpResponse ingest(
      RequestHeaders headers, RequestBody body, Reservation reservation, IngestCodec codec) {
    Ingest.Decoding decoding =
        () ->
            codec.decode(
                AggregatedHttpRequest.of(headers, HttpData.wrap(body.take())), reservation);
    try {
      DecodedBatch stored = ingest.store(body.receivedBytes(), decoding);
      reports.add(headers.get(ExporterReports.HEADER, ""), stored.spans());
      return codec.accepted(stored);
    } catch (RejectedMessageException e) {
      return codec.rejected(e);
    } catch (RuntimeException | Error e) {
      LOG.warn("Failed to store a batch of spans", e);
      return codec.failed("the backend failed; its log says why");
    }
  }
}
