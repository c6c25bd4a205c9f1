package io.meshspan.backend.api.mcp;

import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.diagnosis.finding.Subject;
import io.meshspan.query.services.Component;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The findings that were open at one time, causes first. */
record OpenFindings(List<Finding> all) {
  static OpenFindings at(long epochNanos, List<Finding> findings) {
    return new OpenFindings(
        findings.stream()
            .filter(each -> each.report().since() <= epochNanos)
            .filter(each -> each.until().orElse(Long.MAX_VALUE) >= epochNanos)
            .sorted(Comparator.comparing(each -> each.cause().isPresent()))
            .toList());
  }

  /** Those whose first subject is a component, or one of a service's replicas. */
  List<Finding> about(Component component) {
    return all.stream()
        .filter(each -> each.report().mesh().equals(component.mesh()))
        .filter(each -> each.report().subjects().stream().limit(1).anyMatch(s -> is(s, component)))
        .toList();
  }

  /** When the first finding about a component began. */
  Optional<Long> since(Component component) {
    return about(component).stream().map(each -> each.report().since()).min(Long::compare);
  }

  /** A replica's name is that of its service and a label. */
  private static boolean is(Subject subject, Component component) {
    String name = component.name();
    return subject.text().equals(name)
        || (component.isService()
            && subject.nodes().stream()
                .anyMatch(node -> node.equals(name) || node.startsWith(name + " ")));
  }
}
