package io.meshspan.backend.changes;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.incident.Incident;
import io.meshspan.query.NotFoundException;
import java.util.Comparator;
import java.util.List;

/** Finds an incident by the number that a user has given. */
public final class IncidentLookup {
  private IncidentLookup() {}

  /**
   * Returns the incident with this id, or the one that the finding with this id has joined.
   *
   * @throws NotFoundException if there is neither
   */
  public static Incident find(long id, List<Finding> all) {
    long incident =
        all.stream()
            .filter(each -> each.incident() == id || each.id() == id)
            .min(Comparator.comparing(each -> each.incident() != id))
            .map(Finding::incident)
            .orElseThrow(
                () ->
                    new NotFoundException(
                        "There is no incident " + id + ". Take its number from the findings."));
    return new Incident(incident, all.stream().filter(it -> it.incident() == incident).toList());
  }
}
