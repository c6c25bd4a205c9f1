package io.meshspan.diagnosis.summary;

import static io.meshspan.diagnosis.support.Times.SECOND;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.diagnosis.coverage.BlindSpot.Reason;
import io.meshspan.diagnosis.coverage.Coverage;
import io.meshspan.diagnosis.finding.FindingJson;
import io.meshspan.diagnosis.incident.IncidentFields;
import io.meshspan.diagnosis.support.Texts;
import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.Presence;
import io.meshspan.diagnosis.vitals.Figure;
import io.meshspan.diagnosis.vitals.Vitals;
import io.meshspan.diagnosis.vitals.VitalsSnapshot;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Whether each cluster and service is OK now. One rule holds for all: it is down if a figure shows
 * that it does not serve; else without data if its spans do not arrive; else degraded if it has an
 * open incident or an abnormal figure.
 */
public final class Verdict {
  /** The worst come first, so the rest is rarely more than healthy services. */
  private static final int MAX_SERVICES = 200;

  /** Twice the longest time between two snapshots that a leader shares. */
  private static final long MAX_AGE = 30 * SECOND;

  private static final String PROCESS_ONLY =
      "Only the process is observed. To see its work, trace its requests or add a profile.";

  private final Comparator<Item> worstFirst =
      Comparator.comparing(Item::isExcused)
          .thenComparing(Item::state)
          .thenComparing(item -> item.alerts().stream().limit(1).anyMatch(this::isSilenced))
          .thenComparing(item -> item.reason().isEmpty())
          .thenComparing(item -> item.vitals().name())
          .thenComparing(item -> item.vitals().mesh());

  /** The worst first. A known fault comes before missing data, which must not hide it. */
  public enum State {
    DOWN,
    DEGRADED,
    NO_DATA,
    OK;

    /** For example {@code no data}. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  private record Item(Vitals vitals, State state, String reason, List<IncidentFields> alerts) {
    /** Whether nobody expects its spans, so that it does not decide the overall state. */
    boolean isExcused() {
      return alerts.isEmpty() && vitals.presence().compareTo(Presence.IDLE) >= 0;
    }
  }

  private final VitalsSnapshot snapshot;
  private final Coverage coverage;
  private final long now;
  private final Optional<String> blindness;
  private final Function<IncidentFields, Optional<String>> alertTitle;

  /** The function names what alerts in an incident; empty if all of it is silenced. */
  public Verdict(
      VitalsSnapshot snapshot,
      Coverage coverage,
      long now,
      Function<IncidentFields, Optional<String>> alertTitle) {
    this.alertTitle = alertTitle;
    this.snapshot = snapshot;
    this.coverage = coverage;
    this.now = now;
    this.blindness = blindness(snapshot, coverage, now);
  }

  /** Why the snapshot says nothing of the present. */
  private static Optional<String> blindness(VitalsSnapshot snapshot, Coverage coverage, long now) {
    if (coverage.count(Reason.STORE_UNREACHABLE) > 0) {
      return Optional.of("The store is unreachable");
    }
    if (coverage.count(Reason.NO_SPEAKER) > 0 || snapshot.at() == Times.NEVER) {
      return Optional.of("The diagnosis is not running");
    }
    long age = now - snapshot.at();
    long lag = Math.max(coverage.count(Reason.BEHIND) * SECOND, age > MAX_AGE ? age : 0);
    return lag > 0
        ? Optional.of("The diagnosis is " + Times.text(lag) + " behind")
        : Optional.empty();
  }

  /**
   * Writes the verdict.
   *
   * @param incidents the open ones; a silence changes no state
   * @param mesh empty for all
   */
  public ObjectNode write(Collection<IncidentFields> incidents, Optional<String> mesh) {
    List<IncidentFields> open =
        incidents.stream()
            .filter(
                it -> it.incident().findings().stream().anyMatch(f -> SummaryJson.isIn(mesh, f)))
            .toList();
    List<IncidentFields> alerts =
        open.stream()
            .filter(each -> each.incident().openAlerts().findAny().isPresent())
            .sorted(
                Comparator.comparing(this::isSilenced)
                    .thenComparing(IncidentFields::severity, Comparator.reverseOrder()))
            .toList();
    List<Vitals> shown =
        snapshot.all().stream()
            .filter(each -> mesh.map(each.mesh().name()::equals).orElse(true))
            .toList();
    IncidentOwners owners = new IncidentOwners(shown, alerts);
    List<Item> items =
        shown.stream().map(each -> evaluate(each, owners.of(each))).sorted(worstFirst).toList();

    ObjectNode json = JsonNodeFactory.instance.objectNode().put("at", FindingJson.time(now));
    writeOverall(items, owners.withoutOwner(), json);
    List<Item> services = items.stream().filter(each -> !each.vitals().isCluster()).toList();
    json.putArray("clusters")
        .addAll(items.stream().filter(each -> each.vitals().isCluster()).map(this::write).toList());
    json.putArray("services")
        .addAll(services.stream().limit(MAX_SERVICES).map(this::write).toList());
    json.put("serviceCount", services.size());
    json.putArray("incidents").addAll(open.stream().map(IncidentFields::toJson).toList());
    snapshot.all().stream()
        .map(each -> each.mesh().name())
        .distinct()
        .forEach(json.putArray("meshes")::add);
    return json;
  }

  private Item evaluate(Vitals vitals, List<IncidentFields> alerts) {
    if (blindness.isPresent()) {
      return new Item(vitals, State.NO_DATA, blindness.get(), alerts);
    }
    return problem(vitals, Figure.Level.OUTAGE)
        .map(reason -> new Item(vitals, State.DOWN, reason, alerts))
        .or(() -> absence(vitals).map(reason -> new Item(vitals, State.NO_DATA, reason, alerts)))
        .or(
            () ->
                alerts.stream()
                    .map(each -> titleOf(each).replace(vitals.mesh().qualify(""), ""))
                    .findFirst()
                    .or(() -> problem(vitals, Figure.Level.ABNORMAL))
                    .map(reason -> new Item(vitals, State.DEGRADED, reason, alerts)))
        .or(
            () ->
                problem(vitals, Figure.Level.INCOMPLETE)
                    .or(() -> blockedByOutage(vitals))
                    .map(reason -> new Item(vitals, State.NO_DATA, reason, alerts)))
        .orElseGet(
            () ->
                // After an interruption the rules wait for late spans, and would miss a fault.
                coverage.count(Reason.INTERRUPTED) > 0
                    ? new Item(vitals, State.NO_DATA, "Waiting for delayed spans", alerts)
                    : new Item(vitals, State.OK, vitals.processOnly() ? PROCESS_ONLY : "", alerts));
  }

  private boolean isSilenced(IncidentFields incident) {
    return alertTitle.apply(incident).isEmpty();
  }

  private String titleOf(IncidentFields incident) {
    return alertTitle.apply(incident).orElse(incident.title());
  }

  /** A client's requests to a dead cluster send no spans until they time out, after minutes. */
  private Optional<String> blockedByOutage(Vitals service) {
    if (service.figures().stream()
        .noneMatch(it -> it.name() == Figure.Name.REQUEST_RATE && it.value().orElse(1) == 0)) {
      return Optional.empty();
    }
    return snapshot.all().stream()
        .filter(it -> it.isCluster() && it.mesh().equals(service.mesh()))
        .filter(
            it -> it.presence() == Presence.SILENT || problem(it, Figure.Level.OUTAGE).isPresent())
        .map(it -> "No requests during the outage of " + it.name())
        .findFirst();
  }

  private static Optional<String> problem(Vitals vitals, Figure.Level level) {
    return vitals.figures().stream()
        .filter(each -> each.level() == level)
        .map(Figure::problem)
        .findFirst();
  }

  private Optional<String> absence(Vitals vitals) {
    String length = Times.text(Math.max(SECOND, now - vitals.lastDataAt()));
    return switch (vitals.presence()) {
      case SENDING -> Optional.empty();
      case AWAITED -> Optional.of("Waiting for spans since the backend's restart");
      case WITHOUT_STATUS -> Optional.of("No status from its nodes");
      case SILENT -> Optional.of("Silent for " + length);
      case IDLE -> Optional.of("Idle for " + length);
      case STOPPED -> Optional.of("Stopped " + length + " ago");
    };
  }

  private void writeOverall(List<Item> items, List<IncidentFields> withoutOwner, ObjectNode json) {
    Optional<Item> worst = items.stream().findFirst();
    State state = worst.map(Item::state).orElse(State.NO_DATA);
    String reason;
    if (blindness.isPresent()) {
      reason = blindness.get();
    } else if (!withoutOwner.isEmpty() && state.compareTo(State.DEGRADED) > 0) {
      state = State.DEGRADED;
      reason = titleOf(withoutOwner.get(0));
    } else if (state == State.OK) {
      List<String> unseen =
          items.stream()
              .filter(it -> it.reason().equals(PROCESS_ONLY))
              .map(it -> it.vitals().name())
              .distinct()
              .toList();
      reason = unseen.isEmpty() ? "" : "Only processes are observed for " + Texts.listed(unseen);
    } else {
      reason = worst.map(item -> reasonOfAll(item, items)).orElse("No recent spans");
    }
    json.put("state", state.label()).put("reason", reason);
  }

  private static String reasonOfAll(Item worst, List<Item> items) {
    long others =
        items.stream().skip(1).filter(it -> it.state() != State.OK && !it.isExcused()).count();
    boolean isTitle = worst.state() == State.DEGRADED && !worst.alerts().isEmpty();
    return (isTitle ? "" : worst.vitals().name() + ": ")
        + worst.reason()
        + (others == 0 ? "" : "; " + others + " more not OK");
  }

  private ObjectNode write(Item item) {
    Vitals vitals = item.vitals();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("name", vitals.name()).put("mesh", vitals.mesh().name());
    json.put("type", vitals.type().name().toLowerCase(Locale.ROOT));
    json.put("state", item.state().label()).put("reason", item.reason());
    json.put("expected", !item.isExcused()).put("processOnly", vitals.processOnly());
    json.put("lastDataUnixNano", Long.toString(vitals.lastDataAt()));
    item.alerts().stream()
        .map(each -> each.incident().id())
        .forEach(json.putArray("incidents")::add);
    Stream<Figure> figures =
        vitals.figures().stream()
            .map(each -> blindness.isPresent() ? Figure.unknown(each.name()) : each);
    json.putArray("figures").addAll(figures.map(Figure::toJson).toList());
    return json;
  }
}
