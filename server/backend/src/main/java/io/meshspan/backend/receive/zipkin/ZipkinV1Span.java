package io.meshspan.backend.receive.zipkin;

import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.backend.receive.zipkin.ZipkinSpan.Annotation;
import io.meshspan.backend.receive.zipkin.ZipkinSpan.Endpoint;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A span of Zipkin's version 1 that is being decoded. It may describe both sides of a call, so it
 * results in one span for each side. Core annotations such as {@code cs} give their kinds and
 * times.
 *
 * <p>Source: Zipkin's {@code zipkinCore.thrift}.
 */
final class ZipkinV1Span {
  private static final int MAX_SIDES = 16;
  private static final Set<String> CORE = Set.of("cs", "cr", "sr", "ss", "ms", "mr", "ws", "wr");
  private static final Set<String> ADDRESSES = Set.of("ca", "sa", "ma");

  private final ZipkinSpan idsAndName;
  private final Map<String, HostAnnotation> core = new HashMap<>();
  private final List<HostAnnotation> annotations = new ArrayList<>();
  private final List<HostTag> tags = new ArrayList<>();
  private final Map<String, Endpoint> addresses = new HashMap<>();
  private final List<ZipkinSpan> sides = new ArrayList<>();
  private final Map<String, ZipkinSpan> byService = new HashMap<>();
  private final Set<String> usedAsTimes = new HashSet<>();
  private long startMicros;
  private long durationMicros;

  private record HostAnnotation(Annotation annotation, Endpoint host) {}

  private record HostTag(String key, String value, Endpoint host) {}

  ZipkinV1Span(ZipkinSpan idsAndName) {
    this.idsAndName = idsAndName;
  }

  void time(long newStartMicros, long newDurationMicros) {
    startMicros = newStartMicros;
    durationMicros = newDurationMicros;
  }

  void add(Annotation annotation, Endpoint host) {
    HostAnnotation added = new HostAnnotation(annotation, host);
    annotations.add(added);
    if (CORE.contains(annotation.value()) && !host.equals(Endpoint.NONE)) {
      core.put(annotation.value(), added);
    }
  }

  /** Adds a binary annotation. */
  void tag(String key, String value, Endpoint host) {
    if (ADDRESSES.contains(key)) {
      addresses.put(key, host);
    } else {
      tags.add(new HostTag(key, value, host));
    }
  }

  /** Converts the span; call it once. */
  List<Span> toSpans(int maxBytes) throws RejectedSpanException {
    addCoreSide(SpanKind.CLIENT, "cs", "cr", "sa");
    addCoreSide(SpanKind.SERVER, "sr", "ss", "ca");
    if (core.containsKey("ms")) {
      addCoreSide(SpanKind.PRODUCER, "ms", "ws", "ma");
    }
    if (core.containsKey("mr")) {
      addCoreSide(SpanKind.CONSUMER, core.containsKey("wr") ? "wr" : "mr", "mr", "ma");
    }
    if (sides.isEmpty()) {
      addSideWithoutCore();
    }
    for (HostAnnotation each : annotations) {
      if (!usedAsTimes.contains(each.annotation().value())) {
        sideOf(each.host()).add(each.annotation());
      }
    }
    for (HostTag each : tags) {
      ZipkinSpan side = sideOf(each.host());
      // An empty "local component" only carries the endpoint.
      if (!each.key().equals("lc") || !each.value().isEmpty()) {
        side.tag(each.key(), each.value());
      }
    }
    List<Span> spans = new ArrayList<>();
    for (ZipkinSpan side : sides) {
      spans.add(side.toSpan(maxBytes));
    }
    return spans;
  }

  private void addCoreSide(SpanKind kind, String begin, String end, String address)
      throws RejectedSpanException {
    HostAnnotation any = core.getOrDefault(begin, core.get(end));
    if (any == null) {
      return;
    }
    // The span's own times are those of the side that began it.
    long start = sides.isEmpty() ? startMicros : 0;
    long duration = sides.isEmpty() ? durationMicros : 0;
    if ((start == 0 || duration == 0) && core.containsKey(begin)) {
      start = any.annotation().micros();
      duration = core.containsKey(end) ? core.get(end).annotation().micros() - start : duration;
    }
    if (core.containsKey(begin) || start + duration == any.annotation().micros()) {
      Collections.addAll(usedAsTimes, begin, end);
    }
    Endpoint remote = addresses.getOrDefault(address, Endpoint.NONE);
    // Finagle's servers put their own name on the client's address.
    if (kind == SpanKind.SERVER && remote.service().equals(any.host().service())) {
      remote =
          remote.equals(any.host())
              ? Endpoint.NONE
              : new Endpoint("", remote.address(), remote.port());
    }
    addSide(any.host()).kind(kind).time(start, duration).remote(remote);
  }

  private void addSideWithoutCore() throws RejectedSpanException {
    Endpoint client = addresses.getOrDefault("ca", Endpoint.NONE);
    boolean isServer = addresses.containsKey("ca") && !addresses.containsKey("sa");
    Endpoint host =
        Stream.concat(
                annotations.stream().map(HostAnnotation::host), tags.stream().map(HostTag::host))
            .filter(each -> !each.equals(Endpoint.NONE))
            .findFirst()
            .orElse(isServer ? Endpoint.NONE : client);
    addSide(host)
        .kind(isServer ? SpanKind.SERVER : SpanKind.UNSPECIFIED)
        .time(startMicros, durationMicros)
        .remote(addresses.getOrDefault("sa", client));
  }

  private ZipkinSpan sideOf(Endpoint host) throws RejectedSpanException {
    ZipkinSpan side = byService.get(host.service());
    return side != null ? side : host.service().isEmpty() ? sides.get(0) : addSide(host);
  }

  private ZipkinSpan addSide(Endpoint host) throws RejectedSpanException {
    if (sides.size() == MAX_SIDES) {
      throw new RejectedSpanException(RejectReason.TOO_LARGE);
    }
    ZipkinSpan side = idsAndName.sibling().local(host);
    sides.add(side);
    byService.putIfAbsent(host.service(), side);
    return side;
  }
}
