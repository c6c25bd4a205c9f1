package io.meshspan.backend.api.mcp;

import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.diagnosis.FindingSource;
import io.meshspan.query.QueryService;
import io.meshspan.query.services.ServiceDetails;
import io.meshspan.query.services.ServiceMap;
import io.meshspan.store.TimeRange;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** The tools about services and their dependencies. */
final class ServiceTools {
  private final FindingSource live;

  ServiceTools(FindingSource live) {
    this.live = live;
  }

  List<Tool> tools() {
    return List.of(
        new Tool(
            "service_map",
            "Who calls whom: services, databases, queues and other servers, with rate, errors and p95. Those with an open incident come first.",
            Tool.withRange(MeshArgument.PARAMETER),
            this::map),
        new Tool(
            "service",
            "One service or dependency, now against before: where a request's time goes, its operations, callers, callees and versions, with traces to open. To find a cause, call changes first.",
            Tool.withRange(
                Tool.Parameter.required("name", "As in service_map, such as PostgreSQL orders."),
                Tool.Parameter.optional(
                    "before",
                    "string",
                    "The time that divides before from now, in the forms of end. Default: the start of its open incident, else the middle of the range."),
                MeshArgument.PARAMETER),
            this::service));
  }

  private void map(ToolRequest call, ToolResult answer) {
    TimeRange range = call.range();
    ServiceMap map = ServiceMap.of(MeshArgument.queries(call), range);
    new ServiceText(OpenFindings.at(range.endEpochNanos(), live.findings()), answer).write(map);
  }

  private void service(ToolRequest call, ToolResult answer) {
    QueryService queries = MeshArgument.queries(call);
    TimeRange range = call.range();
    OpenFindings open = OpenFindings.at(range.endEpochNanos(), live.findings());
    Optional<Long> given = call.text("before").map(text -> dividingTime(text, call, range));

    String name = call.required("name").strip();
    ServiceDetails details =
        given.isPresent()
            ? ServiceDetails.of(queries, name, range, any -> given.get())
            : ServiceDetails.sinceIncident(
                queries, name, range, component -> open.since(component).filter(range::contains));
    new ServiceText(open, answer).write(details);
  }

  private static long dividingTime(String text, ToolRequest call, TimeRange range) {
    long now = ChronoUnit.NANOS.between(Instant.EPOCH, call.now());
    long time = TimeArgument.parse("before", text, now, range.endEpochNanos());
    if (!range.contains(time)) {
      throw new InvalidParameterException(
          "before is %s, but must be from start to end: %s to %s. Give a longer range."
              .formatted(
                  ToolResult.time(time),
                  ToolResult.time(range.startEpochNanos()),
                  ToolResult.time(range.endEpochNanos())));
    }
    return time;
  }
}
