package io.meshspan.sdk.engine;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.trace.data.DelegatingSpanData;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.util.List;

/** A snapshot of an open span. Mutable parts are copied. */
final class OpenSpanData extends DelegatingSpanData {
  private final String name;
  private final Attributes attributes;
  private final SpanDetails details;
  private final long endNanos;

  OpenSpanData(
      RecordedSpan span, String name, Attributes attributes, SpanDetails details, long endNanos) {
    super(span);
    this.name = name;
    this.attributes = attributes;
    this.details = details;
    this.endNanos = endNanos;
  }

  @Override
  public boolean hasEnded() {
    return false;
  }

  @Override
  public String getName() {
    return name;
  }

  @Override
  public Attributes getAttributes() {
    return attributes;
  }

  @Override
  public int getTotalAttributeCount() {
    return attributes.size() + details.droppedAttributes();
  }

  @Override
  public List<EventData> getEvents() {
    return details.events();
  }

  @Override
  public int getTotalRecordedEvents() {
    return details.totalEvents();
  }

  @Override
  public List<LinkData> getLinks() {
    return details.links();
  }

  @Override
  public int getTotalRecordedLinks() {
    return details.totalLinks();
  }

  @Override
  public StatusData getStatus() {
    return details.status();
  }

  @Override
  public long getEndEpochNanos() {
    return endNanos;
  }
}
