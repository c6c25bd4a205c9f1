package io.meshspan.sdk.slow;

import io.meshspan.sdk.otlp.DelegatingSpan;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.data.DelegatingSpanData;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.ArrayList;
import java.util.List;

/**
 * An ended span with its samples. They are written when its data is read, usually for the export.
 * They get the room that the span's own data leaves within its limits.
 */
final class ProfiledSpan extends DelegatingSpan {
  private final SpanProfile profile;
  private final SpanLimits limits;

  ProfiledSpan(ReadableSpan span, SpanProfile profile, SpanLimits limits) {
    super(span);
    this.profile = profile;
    this.limits = limits;
  }

  @Override
  public SpanData toSpanData() {
    return new Data(super.toSpanData(), profile, limits);
  }

  /** Adds attributes while there are fewer than the maximum. */
  @SuppressWarnings("unchecked") // each value keeps its type
  private static Attributes add(Attributes own, Attributes more, int max, SpanLimits limits) {
    AttributesBuilder all = own.toBuilder();
    int length = limits.getMaxAttributeValueLength();
    for (var key : more.asMap().keySet().stream().limit(Math.max(0, max - own.size())).toList()) {
      Object value = more.get(key);
      boolean isLong = value instanceof String text && text.length() > length;
      all.put((AttributeKey<Object>) key, isLong ? value.toString().substring(0, length) : value);
    }
    return all.build();
  }

  private static final class Data extends DelegatingSpanData {
    private final Attributes attributes;
    private final List<EventData> events;

    Data(SpanData span, SpanProfile profile, SpanLimits limits) {
      super(span);
      AttributesBuilder usage = Attributes.builder();
      List<EventData> samples = new ArrayList<>();
      events = new ArrayList<>(span.getEvents());
      long start = span.getStartEpochNanos();
      int room = limits.getMaxNumberOfEvents() - events.size();
      profile.addTo(usage, samples, room, start, span.getEndEpochNanos() - start);
      attributes =
          add(span.getAttributes(), usage.build(), limits.getMaxNumberOfAttributes(), limits);
      for (EventData each : samples) {
        Attributes all = each.getAttributes();
        Attributes kept =
            add(Attributes.empty(), all, limits.getMaxNumberOfAttributesPerEvent(), limits);
        events.add(EventData.create(each.getEpochNanos(), each.getName(), kept, all.size()));
      }
    }

    @Override
    public Attributes getAttributes() {
      return attributes;
    }

    @Override
    public int getTotalAttributeCount() {
      return super.getTotalAttributeCount() + attributes.size() - super.getAttributes().size();
    }

    @Override
    public List<EventData> getEvents() {
      return events;
    }

    @Override
    public int getTotalRecordedEvents() {
      return super.getTotalRecordedEvents() + events.size() - super.getEvents().size();
    }
  }
}
