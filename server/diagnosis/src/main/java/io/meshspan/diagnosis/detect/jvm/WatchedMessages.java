package io.meshspan.diagnosis.detect.jvm;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.report.Reporter;
import io.meshspan.diagnosis.support.Attributes;
import io.meshspan.diagnosis.support.BoundedMap;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.runtime.MessageReport;
import io.meshspan.store.model.Span;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The recent log messages that one node's agent has reported. Times are the node's. */
final class WatchedMessages {
  private static final int MAX_MESSAGES = 100;

  private final NodeEvidence node;
  private final BoundedMap<String, WatchedMessage> messages;
  private boolean areReported;

  WatchedMessages(NodeEvidence node) {
    this.node = node;
    messages =
        node.newMap(MAX_MESSAGES, each -> each.report().lastAt(), WatchedMessage::importance);
  }

  /** Records a report, and returns whether the node's clues must be renewed. */
  boolean add(MessageReport report, Span span, SpanRef ref, long time, Reporter reporter) {
    areReported = true;
    if (report.isRareInformation()) {
      return false; // it is for change reports, and would displace messages that matter here
    }
    WatchedMessage earlier = messages.get(report.id());
    boolean isSameSeries =
        earlier != null && report.series().since() <= earlier.since() + 5 * SECOND;
    if (earlier != null && !isSameSeries) {
      earlier.learn(reporter);
    }
    String stacktrace = Attributes.text(span, AttributeNames.EXCEPTION_STACKTRACE);
    // Only some reports of a message have its stack.
    boolean isRepeated =
        earlier != null
            && stacktrace.isEmpty()
            && earlier.report().text().equals(report.text())
            && earlier.report().level().equals(report.level());
    MessageTraits traits =
        isRepeated
            ? earlier.traits()
            : MessageTraits.of(report, Exhaustion.of(report.text(), stacktrace));
    WatchedMessage message =
        WatchedMessage.after(
            earlier, isSameSeries, node, report, traits, ref, !span.links().isEmpty());
    node.service().errors.onMessage(message);
    messages.put(report.id(), message, time);
    // Another report of an old series changes little more than its count.
    boolean isOld = isRepeated && report.lastAt() - message.since() > 2 * NodeEvidence.YOUNG;
    return !isOld || message.importance() != 0;
  }

  /** Forgets what is old, and returns the rest. */
  List<Clue> clues(Reporter reporter, long time) {
    List<Clue> clues = new ArrayList<>();
    for (WatchedMessage each : List.copyOf(messages.values())) {
      if (time - each.report().lastAt() > NodeEvidence.RETENTION) {
        each.learn(reporter);
        messages.remove(each.report().id());
      } else {
        clues.add(each.clue(reporter, time));
      }
    }
    return clues;
  }

  /** Whether the agent has ever reported a message. */
  boolean areReported() {
    return areReported;
  }

  /** Returns null for an unknown ID. */
  WatchedMessage get(String id) {
    return messages.get(id);
  }

  Collection<WatchedMessage> all() {
    return messages.values();
  }
}
