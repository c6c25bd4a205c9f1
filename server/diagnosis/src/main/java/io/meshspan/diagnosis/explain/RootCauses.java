package io.meshspan.diagnosis.explain;

import io.meshspan.diagnosis.detect.Rule;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.FindingKey;
import io.meshspan.diagnosis.finding.FindingLog;
import io.meshspan.diagnosis.finding.Note;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides the root cause of each incident: no other class writes a note of the type {@code CAUSE}.
 * Its sources only offer causes. One that is established stays until there is a better one, since
 * early evidence expires while follow-on errors grow.
 */
public final class RootCauses implements Rule {
  private final FindingLog log;
  private final Map<FindingKey, Established> established = new HashMap<>();

  private record Established(Note cause, Basis basis, boolean isOfRoot) {}

  public RootCauses(FindingLog log) {
    this.log = log;
  }

  /** Makes this the cause of a finding, if that is open and has no better one. */
  public void offer(FindingKey key, Note cause, Basis basis) {
    log.findOpen(key)
        .filter(finding -> accepts(finding, cause, basis))
        .ifPresent(
            finding -> {
              established.put(
                  key.stable(), new Established(cause, basis, finding.cause().isEmpty()));
              log.setCause(key, Optional.of(cause));
            });
  }

  /** On the same basis, a newer analysis replaces the older one. A later error never does. */
  public boolean accepts(Finding finding, Note cause, Basis basis) {
    Optional<Established> present = presentOf(log.links().current(finding));
    if (present.isEmpty()) {
      return true;
    }
    Note other = present.get().cause;
    Basis before = present.get().basis;
    boolean isSame = cause.gist().equals(other.gist());
    if (basis == Basis.ERROR && (before == Basis.ERROR || before == Basis.CLUE)) {
      return isSame || onsetOf(cause) <= onsetOf(other);
    }
    return basis.outranks(before) || (basis == before && (isSame || basis != Basis.FAILURE));
  }

  private static long onsetOf(Note note) {
    return note.source().map(Note.Source::at).orElse(Long.MIN_VALUE);
  }

  /** The basis is not stored, so that of an earlier run or of another backend is assumed. */
  private Optional<Established> presentOf(Finding finding) {
    return finding
        .notes(Note.Type.CAUSE)
        .findFirst()
        .map(
            cause ->
                established.compute(
                    finding.report().findingKey().stable(),
                    (key, known) ->
                        known != null && known.cause.equals(cause)
                            ? known
                            : new Established(
                                cause,
                                cause.source().isPresent() ? Basis.ERROR : Basis.SAMPLES,
                                finding.cause().isEmpty())));
  }

  /** Removes the cause of a finding, since it has been disproved. */
  public void retract(FindingKey key) {
    established.remove(key.stable());
    log.setCause(key, Optional.empty());
  }

  /** The same, if the cause has this basis. */
  public void retract(FindingKey key, Basis basis) {
    if (log.findOpen(key).filter(it -> isBasedOn(it, basis)).isPresent()) {
      retract(key);
    }
  }

  boolean isBasedOn(Finding finding, Basis basis) {
    return presentOf(finding).filter(it -> it.basis == basis).isPresent();
  }

  /** What explained a root no longer holds once the linker has found a cause of that finding. */
  @Override
  public void evaluate(long now) {
    established.keySet().removeIf(key -> log.history().latest(key).isEmpty());
    for (Finding each : log.open().toList()) {
      if (presentOf(each).filter(it -> it.isOfRoot && each.cause().isPresent()).isPresent()) {
        retract(each.report().findingKey());
      }
    }
  }
}
