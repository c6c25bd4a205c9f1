package io.meshspan.backend.diagnosis.rules;

import static io.meshspan.backend.diagnosis.rules.Times.MILLI;
import static io.meshspan.backend.diagnosis.rules.Times.SECOND;

import io.meshspan.backend.diagnosis.finding.Confidence;
import io.meshspan.backend.diagnosis.finding.FindingLog;
import io.meshspan.backend.diagnosis.finding.Report;
import io.meshspan.store.TraceId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds a wrong clock by spans that start before their parents on other nodes. */
final class ClockRule implements Rule {
  private static final String KIND = "clock-skew";

  /** Clocks that are synchronised differ by less. */
  private static final long TOLERANCE = 20 * MILLI;

  private static final long WINDOW = 6 * SECOND;
  private static final int MIN_VIOLATIONS = 3;
  private static final int MAX_VIOLATIONS = 256;

  private final FindingLog log;
  private final Deque<Contact> violations = new ArrayDeque<>();

  /** The quickest contact from and to each node since the violations began. */
  private final Map<Node, Contact> quickestFrom = new HashMap<>();

  private final Map<Node, Contact> quickestTo = new HashMap<>();
  private boolean hasNew;

  /** A node that is behind the others, or ahead of them. */
  private record Suspect(Node node, boolean isBehind) {
    Node peerIn(Contact violation) {
      return isBehind ? violation.from() : violation.to();
    }

    boolean explains(Contact violation) {
      return node.equals(isBehind ? violation.to() : violation.from());
    }
  }

  ClockRule(FindingLog log) {
    this.log = log;
  }

  @Override
  public void onContact(Contact contact) {
    if (contact.offset() < -TOLERANCE) {
      violations.addLast(contact);
      hasNew = true;
      if (violations.size() > MAX_VIOLATIONS) {
        violations.removeFirst();
      }
    } else if (!violations.isEmpty() && contact.at() > violations.peekFirst().at()) {
      quickestFrom.merge(contact.from(), contact, ClockRule::quicker);
      quickestTo.merge(contact.to(), contact, ClockRule::quicker);
    }
  }

  private static Contact quicker(Contact one, Contact other) {
    return one.offset() <= other.offset() ? one : other;
  }

  @Override
  public void evaluate(long now) {
    violations.removeIf(each -> now - each.at() > WINDOW);
    if (violations.isEmpty()) {
      quickestFrom.clear();
      quickestTo.clear();
    }
    if (hasNew) {
      hasNew = false;
      List<Contact> unexplained = new ArrayList<>(violations);
      while (unexplained.size() >= MIN_VIOLATIONS) {
        Suspect suspect = likeliest(unexplained);
        report(suspect, unexplained.stream().filter(suspect::explains).toList(), now);
        unexplained.removeIf(suspect::explains);
      }
    }
  }

  /** The node that disagrees with most others. Of two, the one that no other contact clears. */
  private Suspect likeliest(List<Contact> unexplained) {
    Map<Suspect, Set<Node>> peers = new LinkedHashMap<>();
    for (Contact each : unexplained) {
      for (Suspect suspect :
          List.of(new Suspect(each.to(), true), new Suspect(each.from(), false))) {
        peers.computeIfAbsent(suspect, any -> new HashSet<>()).add(suspect.peerIn(each));
      }
    }
    long skew = skew(unexplained);
    return Collections.max(
        peers.keySet(),
        Comparator.<Suspect, Boolean>comparing(each -> log.isOpen(KIND, List.of(each.node().name)))
            .thenComparing(each -> peers.get(each).size())
            .thenComparing(each -> !isCleared(each, skew)));
  }

  /** The children of a node that is behind seem to start late, and so does one that is ahead. */
  private boolean isCleared(Suspect suspect, long skew) {
    Contact quickest = (suspect.isBehind() ? quickestFrom : quickestTo).get(suspect.node());
    return quickest != null && quickest.offset() < skew / 2;
  }

  private static long skew(List<Contact> contacts) {
    return -contacts.stream().mapToLong(Contact::offset).min().orElseThrow();
  }

  /** Prefers traces that have both spans, and so show the skew. */
  private static List<TraceId> evidence(List<Contact> contacts) {
    List<TraceId> whole =
        contacts.stream().filter(each -> !each.isLinked()).map(Contact::trace).toList();
    return whole.isEmpty() ? List.of(contacts.get(0).trace()) : whole;
  }

  private void report(Suspect suspect, List<Contact> contacts, long now) {
    Set<Node> peers = contacts.stream().map(suspect::peerIn).collect(Collectors.toSet());
    long since = contacts.stream().mapToLong(Contact::at).min().orElseThrow();
    // With one peer, wait for others to tell which of the two is wrong.
    if (contacts.size() >= MIN_VIOLATIONS && (peers.size() > 1 || now - since > WINDOW / 2)) {
      String sentence =
          "%s's clock is at least %s %s %s."
              .formatted(
                  suspect.node().name,
                  Times.text(skew(contacts)),
                  suspect.isBehind() ? "behind" : "ahead of",
                  Node.names(peers));
      log.report(
          new Report(
              KIND,
              List.of(suspect.node().name),
              since,
              peers.size() > 1 ? Confidence.CERTAIN : Confidence.LIKELY,
              sentence,
              evidence(contacts)),
          now);
    }
  }
}
