package io.meshspan.backend.api.findings;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpResponseWriter;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.http.PlainText;
import io.meshspan.diagnosis.LiveDiagnosis;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** Serves the findings of the diagnosis: as a list, and as server-sent events. */
public final class FindingsApi implements AutoCloseable {
  /** A client that is this many updates behind is disconnected. */
  private static final int MAX_UNREAD = 100;

  private final LiveDiagnosis diagnosis;
  private final Map<HttpResponseWriter, AtomicInteger> streams = new ConcurrentHashMap<>();

  public FindingsApi(LiveDiagnosis diagnosis) {
    this.diagnosis = diagnosis;
    diagnosis.addListener(this::publish);
  }

  public void mount(ServerBuilder server) {
    server
        .service("/api/meshspan/findings", Endpoint.get(PlainText::of, this::list))
        .service("/api/meshspan/findings/stream", this::stream);
  }

  private ResponseBody list(ApiRequest request) {
    long start = request.parameters().integer("start").orElse(0);
    long end = request.parameters().integer("end").orElse(Long.MAX_VALUE);
    if (start > end) {
      throw new InvalidParameterException("start is after end; both are epoch nanoseconds");
    }
    List<Finding> all = diagnosis.findings();
    // An incident is shown whole, or not at all.
    Set<Long> incidents =
        all.stream()
            .filter(
                each ->
                    each.report().since() <= end && each.until().orElse(Long.MAX_VALUE) >= start)
            .map(Finding::incident)
            .collect(Collectors.toSet());
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("nodes", diagnosis.coverage().nodes())
            .put("forming", diagnosis.coverage().isForming());
    json.set(
        "findings",
        FindingJson.write(
            all.stream().filter(each -> incidents.contains(each.incident())).toList()));
    return new ResponseBody(
        MediaType.JSON, out -> out.write(json.toString().getBytes(StandardCharsets.UTF_8)));
  }

  private synchronized HttpResponse stream(ServiceRequestContext context, HttpRequest request) {
    if (request.method() != HttpMethod.GET) {
      return PlainText.methodNotAllowed("GET", "Method Not Allowed");
    }
    context.clearRequestTimeout();
    HttpResponseWriter stream = HttpResponse.streaming();
    stream.write(
        ResponseHeaders.builder(HttpStatus.OK)
            .contentType(MediaType.EVENT_STREAM)
            .add(HttpHeaderNames.CACHE_CONTROL, "no-cache")
            .build());
    streams.put(stream, new AtomicInteger());
    var unused = stream.whenComplete().whenComplete((done, failure) -> streams.remove(stream));
    send(stream, events(diagnosis.findings().stream().filter(Finding::isOpen).toList()));
    return stream;
  }

  private synchronized void publish(List<Finding> changed) {
    String events = events(changed);
    streams.keySet().forEach(stream -> send(stream, events));
  }

  /** Starts with a comment, so that it is never empty. */
  private static String events(List<Finding> findings) {
    return findings.stream()
        .map(each -> "data: " + FindingJson.write(each) + "\n\n")
        .collect(Collectors.joining("", ":\n\n", ""));
  }

  private void send(HttpResponseWriter stream, String text) {
    AtomicInteger unread = streams.get(stream);
    if (unread != null
        && unread.incrementAndGet() <= MAX_UNREAD
        && stream.tryWrite(HttpData.ofUtf8(text))) {
      var unused = stream.whenConsumed().thenRun(unread::decrementAndGet);
    } else {
      stream.abort();
    }
  }

  /** Ends all streams, which would delay the server's shutdown. */
  @Override
  public void close() {
    streams.keySet().forEach(HttpResponseWriter::close);
  }
}
