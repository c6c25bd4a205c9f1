package io.meshspan.sdk.engine;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.SpanLimits;
import io.opentelemetry.sdk.trace.data.EventData;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.StatusData;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Parts that most spans lack: events, links, a status and attributes from other threads. Items over
 * the limits are counted but not kept. Not thread-safe.
 */
final class SpanDetails {
  /** Empty details. Must not be modified. */
  static final SpanDetails NONE = new SpanDetails();

  private List<EventData> events = List.of();
  private List<LinkData> links = List.of();
  private StatusData status = StatusData.unset();
  private int totalEvents;
  private int totalLinks;
  private int droppedAttributes;
  private Thread ending;
  private Object[] attributes; // from other threads; see RecordedSpan

  void add(EventData event, SpanLimits limits) {
    totalEvents++;
    if (events.size() < limits.getMaxNumberOfEvents()) {
      events = events.isEmpty() ? new ArrayList<>(2) : events;
      events.add(event);
    }
  }

  void add(LinkData link, SpanLimits limits) {
    totalLinks++;
    if (links.size() < limits.getMaxNumberOfLinks()) {
      links = links.isEmpty() ? new ArrayList<>(2) : links;
      links.add(link);
    }
  }

  Object[] attributes() {
    return attributes;
  }

  void attributes(Object[] entries) {
    attributes = entries;
  }

  void dropAttribute() {
    droppedAttributes++;
  }

  /** OK is final, and only errors have a description (specification, "Set Status"). */
  void status(StatusCode code, String description) {
    if (code != StatusCode.UNSET && status.getStatusCode() != StatusCode.OK) {
      status = StatusData.create(code, code == StatusCode.ERROR ? description : null);
    }
  }

  /** Sets the thread on which {@code onEnding} runs; null afterwards. */
  void endingOn(Thread thread) {
    ending = thread;
  }

  boolean isEndingOn(Thread thread) {
    return ending == thread;
  }

  SpanDetails copy() {
    SpanDetails copy = new SpanDetails();
    copy.events = List.copyOf(events);
    copy.links = List.copyOf(links);
    copy.status = status;
    copy.totalEvents = totalEvents;
    copy.totalLinks = totalLinks;
    copy.droppedAttributes = droppedAttributes;
    return copy;
  }

  List<EventData> events() {
    return events.isEmpty() ? List.of() : Collections.unmodifiableList(events);
  }

  List<LinkData> links() {
    return links.isEmpty() ? List.of() : Collections.unmodifiableList(links);
  }

  StatusData status() {
    return status;
  }

  int totalEvents() {
    return totalEvents;
  }

  int totalLinks() {
    return totalLinks;
  }

  int droppedAttributes() {
    return droppedAttributes;
  }

  static EventData event(String name, Attributes attributes, long at, SpanLimits limits) {
    Attributes kept =
        AttributeLengthLimit.limited(
            attributes,
            limits.getMaxNumberOfAttributesPerEvent(),
            limits.getMaxAttributeValueLength());
    return EventData.create(at, name, kept, attributes.size());
  }

  /**
   * An invalid context is a link, too, if it has attributes or a trace state (specification,
   * "Link").
   */
  static boolean isLink(SpanContext to, Attributes attributes) {
    return to != null
        && (to.isValid()
            || (attributes != null && !attributes.isEmpty())
            || !to.getTraceState().isEmpty());
  }

  static LinkData link(SpanContext to, Attributes attributes, SpanLimits limits) {
    if (attributes == null || attributes.isEmpty()) {
      return LinkData.create(to);
    }
    Attributes kept =
        AttributeLengthLimit.limited(
            attributes,
            limits.getMaxNumberOfAttributesPerLink(),
            limits.getMaxAttributeValueLength());
    return LinkData.create(to, kept, attributes.size());
  }
}
