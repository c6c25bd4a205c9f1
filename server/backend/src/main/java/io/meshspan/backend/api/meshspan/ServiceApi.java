package io.meshspan.backend.api.meshspan;

import static java.util.Map.entry;

import io.meshspan.backend.api.meshspan.ViewRequest.View;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.query.QueryService;
import io.meshspan.query.services.FlameGraph;
import io.meshspan.query.services.ServiceDetails;
import io.meshspan.query.services.ServiceMap;
import io.meshspan.query.services.StoredSenders;
import io.meshspan.store.TimeRange;
import java.util.Map;
import java.util.OptionalLong;

/** The routes of the service map, of one service and of the senders; see docs/reference/api.md. */
final class ServiceApi {
  static final Map<String, View> VIEWS =
      Map.ofEntries(
          entry("service-map", ServiceApi::map),
          entry("service", ServiceApi::service),
          entry("senders", request -> StoredSenders.of(request.allMeshes(), range(request))),
          entry("flame-graph", ServiceApi::flameGraph));

  private ServiceApi() {}

  private static ServiceMap map(ViewRequest request) {
    return request.parameters().flag("trends")
        ? ServiceMap.withTrends(request.queries(), range(request))
        : ServiceMap.of(request.queries(), range(request));
  }

  private static ServiceDetails service(ViewRequest request) {
    String name =
        request
            .parameters()
            .text("name")
            .orElseThrow(
                () ->
                    new InvalidParameterException(
                        "param 'name' is required: give a name from service-map"));
    TimeRange range = range(request);
    long before = request.parameters().integer("before").orElse(ServiceDetails.middleOf(range));
    OptionalLong baselineEnd = request.parameters().integer("baselineEnd");
    if (baselineEnd.isPresent() && baselineEnd.getAsLong() > before) {
      throw new InvalidParameterException(
          "param 'baselineEnd' is after 'before', " + before + ": give an earlier time");
    }
    QueryService scoped = request.queries();

    return baselineEnd.isPresent()
        ? ServiceDetails.withBaseline(scoped, name, range, baselineEnd.getAsLong(), before)
        : ServiceDetails.of(scoped, name, range, any -> before);
  }

  private static FlameGraph flameGraph(ViewRequest request) {
    QueryParameters parameters = request.parameters();

    return FlameGraph.of(
        request.queries(),
        parameters.required("service"),
        parameters.text("operation"),
        parameters.duration("minDuration", FlameGraph.DEFAULT_MIN_NANOS),
        request.range());
  }

  private static TimeRange range(ViewRequest request) {
    TimeRange range = request.range();
    if (range.startEpochNanos() == range.endEpochNanos()) {
      throw new InvalidParameterException(
          "params 'start' and 'end' are equal, so there is no rate: give an earlier 'start'");
    }
    return range;
  }
}
