package io.meshspan.diagnosis.topology.node;

import io.meshspan.diagnosis.finding.FindingReport;
import io.meshspan.diagnosis.finding.Sources;
import io.meshspan.diagnosis.finding.SpanRef;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.store.node.MeshId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the source of a finding by its evidence. A fault that a node reports about itself needs
 * that node. Any other needs some node of the reporting service, since they take over from each
 * other.
 */
record FindingSources(NodeIndex directory, Senders senders) implements Sources {

  @Override
  public Optional<Source> of(FindingReport report, long now) {
    List<String> witnesses = report.evidence().stream().map(SpanRef::node).distinct().toList();
    List<String> own = report.findingKey().nodes().filter(witnesses::contains).toList();
    Stream<Source> sources =
        own.isEmpty()
            ? servicesOf(report, witnesses).stream().flatMap(each -> ofService(each, now).stream())
            : own.stream().flatMap(name -> ofNode(report, name, now));
    return sources.reduce(
        (one, other) ->
            new Source(
                Math.max(one.lastSeenAt(), other.lastSeenAt()),
                one.isSilent() && other.isSilent()));
  }

  private Stream<Source> ofNode(FindingReport report, String name, long now) {
    return serviceOf(report.mesh(), name).stream()
        .flatMap(
            service ->
                service.senders.values().stream()
                    .filter(each -> each.name.equals(name))
                    .flatMap(each -> ofSender(each, service, report, now).stream()));
  }

  private static Optional<Source> ofSender(
      Sender sender, SendingService service, FindingReport report, long now) {
    if (sender.isStillASource()) {
      return Optional.of(new Source(sender.heardAt(), sender.isOverdue(now)));
    }
    if (sender.state == Sender.State.UP) {
      return Optional.of(Source.PRESENT);
    }
    // A shutdown does not end a later fault, such as a start that fails.
    return report.since() > sender.lastEnd ? ofService(service, now) : Optional.empty();
  }

  private static Optional<Source> ofService(SendingService service, long now) {
    if (service.senders.isEmpty() || service.hasShutDown()) {
      return Optional.empty();
    }
    if (service.lastSenders().noneMatch(Sender::isStillASource)) {
      return service.hasOutage() ? Optional.empty() : Optional.of(Source.PRESENT);
    }
    long heardAt = service.lastSenders().mapToLong(Sender::heardAt).max().orElseThrow();
    return Optional.of(new Source(heardAt, service.isOverdue(now)));
  }

  /** Evidence may include spans of clients, which say nothing about the subject's recovery. */
  private List<SendingService> servicesOf(FindingReport report, List<String> witnesses) {
    List<SendingService> all =
        witnesses.stream()
            .flatMap(name -> serviceOf(report.mesh(), name).stream())
            .distinct()
            .toList();
    Predicate<SendingService> isSubject =
        each -> report.subjects().contains(new Subject.OfService(each.name()));
    Predicate<SendingService> isCluster = each -> each.lastSenders().anyMatch(it -> it.isMember);
    return Stream.of(isSubject, isCluster)
        .map(preferred -> all.stream().filter(preferred).toList())
        .filter(some -> !some.isEmpty())
        .findFirst()
        .orElse(all);
  }

  /** Also finds the service of a replica that is long gone: its name begins with the service's. */
  private Optional<SendingService> serviceOf(MeshId mesh, String node) {
    int label = node.lastIndexOf(' ');
    return directory
        .named(mesh, node)
        .flatMap(each -> senders.find(mesh, each.service().name()))
        .or(() -> senders.find(mesh, label < 0 ? node : node.substring(0, label)))
        .or(
            () ->
                senders
                    .all()
                    .filter(each -> each.mesh().equals(mesh))
                    .filter(each -> each.hasSender(node))
                    .findFirst());
  }
}
