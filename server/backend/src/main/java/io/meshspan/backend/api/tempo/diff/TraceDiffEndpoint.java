package io.meshspan.backend.api.tempo.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.JsonParameter;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.QueryService;
import io.meshspan.query.search.TraceReader;
import io.meshspan.store.model.Trace;
import io.meshspan.store.model.TraceId;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** Answers {@code {"base": {"traceId": …}, "compare": {"traceId": …}, "format": …}}. */
public final class TraceDiffEndpoint implements Endpoint.Handler {
  private static final String COMPOSED = "trace-summary-v0-composed";
  private static final List<String> FORMATS =
      List.of(DiffPatch.FORMAT, DiffSummary.FORMAT, COMPOSED);
  private static final int MAX_COMPOSED_PATCH_BYTES = 64 << 10;
  private static final JsonMapper JSON = new JsonMapper();

  private final QueryService queries;

  public TraceDiffEndpoint(QueryService queries) {
    this.queries = queries;
  }

  @Override
  public ResponseBody handle(ApiRequest request) {
    JsonNode body = JsonParameter.object(request.body().toStringUtf8(), TraceDiffEndpoint::invalid);
    String format = text(body.path("format"));
    if (!format.isEmpty() && !FORMATS.contains(format)) {
      throw invalid("format \"" + format + "\" is none of " + FORMATS);
    }
    TraceId baseId = traceId(body, "base");
    TraceId compareId = traceId(body, "compare");
    QueryService cancellable = queries.askedBy(request);
    return JsonResponse.of(
        json ->
            read(
                cancellable,
                baseId,
                base ->
                    read(
                        cancellable.whileReading(base),
                        compareId,
                        compare -> JSON.writeValue(json, document(format, base, compare)))));
  }

  private static TraceId traceId(JsonNode body, String name) {
    JsonNode side = body.path(name);
    for (String hint : List.of("start", "end")) {
      if (side.hasNonNull(hint) && !side.get(hint).isIntegralNumber()) {
        throw invalid(name + "." + hint + " must be a time in seconds since 1970");
      }
    }
    if (side.path("start").asLong(Long.MIN_VALUE) >= side.path("end").asLong(Long.MAX_VALUE)) {
      throw invalid(name + ".start must be before " + name + ".end");
    }
    // Go matches keys in any case, and Tempo's searches answer with "traceID".
    return TraceId.ofHex(text(side.path(side.has("traceID") ? "traceID" : "traceId")))
        .orElseThrow(() -> invalid(name + ".traceId must be 1 to 32 hex digits, not all zero"));
  }

  private static String text(JsonNode value) {
    return value.isNull() ? "" : value.isContainerNode() ? value.toString() : value.asText();
  }

  private static void read(QueryService queries, TraceId id, TraceReader reader)
      throws IOException {
    if (!queries.trace(id, reader)) {
      throw new NotFoundException("trace " + id + " not found");
    }
  }

  private static Object document(String format, Trace base, Trace compare) throws IOException {
    TraceDiff diff = TraceDiff.of(SpanNode.of(base), SpanNode.of(compare));
    return switch (format) {
      case DiffSummary.FORMAT -> DiffSummary.of(diff);
      case COMPOSED -> composed(diff);
      default -> DiffPatch.of(diff);
    };
  }

  /** The summary, with the patch if that is small. */
  private static ObjectNode composed(TraceDiff diff) throws IOException {
    DiffPatch patch = DiffPatch.of(diff);
    ByteCounter size = new ByteCounter();
    JSON.writeValue(size, patch);
    ObjectNode composed =
        JSON.createObjectNode().put("version", COMPOSED).putPOJO("summary", DiffSummary.of(diff));
    if (size.bytes <= MAX_COMPOSED_PATCH_BYTES) {
      return composed.putPOJO("patch", patch);
    }
    composed.putObject("patchOmitted").put("bytes", size.bytes).put("reason", "over_budget");
    return composed;
  }

  private static InvalidParameterException invalid(String why) {
    return new InvalidParameterException("invalid trace diff request: " + why);
  }

  private static final class ByteCounter extends OutputStream {
    private long bytes;

    @Override
    public void write(int one) {
      bytes++;
    }

    @Override
    public void write(byte[] many, int offset, int length) {
      bytes += length;
    }
  }
}
