package io.meshspan.diagnosis.finding;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Stores the links between findings, and keeps each finding in its cause's incident. */
public final class CauseLinks {
  private final Map<Long, Finding> all;
  private final Consumer<Finding> put;
  private final Set<Long> changed = new HashSet<>();

  /** The ids of findings that have become alerts in this evaluation. */
  private final Set<Long> newAlerts = new HashSet<>();

  /** {@code put} replaces a finding in {@code all}. */
  CauseLinks(Map<Long, Finding> all, Consumer<Finding> put) {
    this.all = all;
    this.put = put;
  }

  void onChanged(long id) {
    changed.add(id);
  }

  void onNewAlert(long id) {
    newAlerts.add(id);
  }

  void forgetNewAlerts() {
    newAlerts.clear();
  }

  /** Returns the ids of the findings that have changed since the last call. */
  public Set<Long> takeChanged() {
    Set<Long> ids = Set.copyOf(changed);
    changed.clear();
    return ids;
  }

  public boolean isNewAlert(Finding finding) {
    return newAlerts.contains(finding.id());
  }

  /** A finding that continues an earlier incident has that incident's alert. */
  private boolean hasFired(Finding finding) {
    return finding.incident() != finding.id()
        || (!finding.report().isHint() && !isNewAlert(finding));
  }

  /** Returns a finding with its present links. */
  public Finding current(Finding finding) {
    return all.get(finding.id());
  }

  public Optional<Finding> causeOf(Finding finding) {
    return Optional.ofNullable(all.get(current(finding).cause().orElse(0)));
  }

  /** Returns a finding, its cause, and so on, as far as they are still kept. */
  public Stream<Finding> chainOf(Finding finding) {
    return Stream.iterate(current(finding), Objects::nonNull, each -> causeOf(each).orElse(null))
        .limit(all.size());
  }

  /**
   * Makes one finding a consequence of another. If it was that one's cause, the link is reversed.
   */
  public void link(Finding consequence, Finding reason) {
    Finding effect = current(consequence);
    Finding cause = current(reason);
    if (descendsFrom(cause, effect)) {
      put.accept(cause.inIncident(cause.incident(), effect.cause()));
    }
    Finding root = rootOf(cause);
    // The incident that has fired keeps its id, and so its alert.
    boolean keepsIncident =
        hasFired(effect) == hasFired(root)
            ? !effect.report().isHint()
                && cause.cause().isEmpty()
                && effect.incident() < cause.incident()
            : hasFired(effect);
    if (effect.cause().isEmpty() && keepsIncident) {
      move(root.inIncident(effect.incident(), root.cause()));
    }
    move(effect.inIncident(all.get(cause.id()).incident(), OptionalLong.of(cause.id())));
  }

  /** Makes the consequences of a finding incidents of their own. */
  void release(long id) {
    consequencesOf(id).forEach(each -> move(each.inIncident(each.id(), OptionalLong.empty())));
  }

  /** Makes a finding an incident of its own, or its causes if the incident has its id. */
  public void unlink(Finding consequence) {
    Finding effect = current(consequence);
    Finding root = rootOf(effect);
    move(effect.inIncident(effect.id(), OptionalLong.empty()));
    if (root.incident() == effect.id()) {
      move(root.inIncident(root.id(), root.cause()));
    }
  }

  Finding rootOf(Finding finding) {
    return chainOf(finding).reduce((effect, cause) -> cause).orElseThrow();
  }

  /** Detects cycles: two kinds may explain each other, but two findings must not. */
  public boolean descendsFrom(Finding finding, Finding ancestor) {
    return chainOf(finding).anyMatch(each -> each.id() == ancestor.id());
  }

  /** Stores a finding, and moves its consequences to its incident. */
  private void move(Finding moved) {
    put.accept(moved);
    for (Finding each : consequencesOf(moved.id())) {
      move(each.inIncident(moved.incident(), each.cause()));
    }
  }

  private List<Finding> consequencesOf(long id) {
    return all.values().stream().filter(each -> each.cause().equals(OptionalLong.of(id))).toList();
  }
}
