package io.meshspan.query.state;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.meshspan.model.Json;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.names.SpanNames;
import io.meshspan.query.QueryService;
import io.meshspan.store.TimeRange;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The newest certificate that a node has received for a SPIFFE ID. */
public record Certificate(@JsonUnwrapped Report report, String id, @Json.UnixNano long expiry) {
  /** The next to expire comes first. Those that a stopped node has left to expire are omitted. */
  public static Reports.State<Certificate> of(QueryService queries, TimeRange range) {
    Reports issued =
        Reports.read(
            queries,
            range,
            Duration.ofDays(1),
            SpanNames.SPIFFE_SVID_FETCH,
            SpanNames.SPIFFE_SVID_RENEWAL);
    long end = range.endEpochNanos();
    long recent = end - Reports.RECENT.toNanos();
    // Handshakes are frequent, and matter only after an expiry.
    long expired = newestOf(issued.all()).mapToLong(Certificate::expiry).reduce(end, Math::min);
    TimeRange after = new TimeRange(Math.max(recent, expired), end);
    Reports used = Reports.read(queries, after, Duration.ZERO, SpanNames.SPIFFE_MTLS_HANDSHAKE);
    Map<List<?>, Long> lastSeen = new HashMap<>(); // of each mesh, and of each of its nodes
    for (Report each : Stream.concat(issued.all().stream(), used.all().stream()).toList()) {
      lastSeen.merge(List.of(each.mesh()), Math.max(recent, each.start()), Math::max);
      lastSeen.merge(List.of(each.mesh(), each.node()), each.start(), Math::max);
    }
    return issued.replay(
        all ->
            newestOf(all)
                .filter(
                    it ->
                        it.expiry > lastSeen.get(List.of(it.report.mesh()))
                            || lastSeen.get(List.of(it.report.mesh(), it.report.node()))
                                >= Math.max(recent, it.expiry))
                .sorted(Comparator.comparingLong(Certificate::expiry)));
  }

  private static Stream<Certificate> newestOf(List<Report> all) {
    String ttl = AttributeNames.SPIFFE_SVID_TTL;
    List<Report> received = all.stream().filter(it -> it.finite(ttl).isPresent()).toList();
    return Reports.groups(
            received, it -> List.of(it.mesh(), it.node(), it.text(AttributeNames.SPIFFE_ID)))
        .stream()
        .map(Reports::last)
        .map(
            it ->
                new Certificate(
                    it,
                    it.text(AttributeNames.SPIFFE_ID),
                    it.start() + (long) (1e9 * Math.min(it.decimal(ttl), 1e9))));
  }
}
