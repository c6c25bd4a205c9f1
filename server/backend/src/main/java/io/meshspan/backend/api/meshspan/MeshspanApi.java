package io.meshspan.backend.api.meshspan;

import static io.meshspan.backend.api.meshspan.MeshspanResponse.route;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.http.PlainText;
import io.meshspan.backend.task.TaskHealth;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.query.BackendStatistics;
import io.meshspan.query.FamilyCounts;
import io.meshspan.query.InstanceCalls;
import io.meshspan.query.ProcessName;
import io.meshspan.query.QueryService;
import io.meshspan.query.ServiceList;
import io.meshspan.query.directory.FoundNames;
import io.meshspan.query.directory.NameSearch;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.store.TimeRange;
import io.meshspan.store.model.Resource;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The API of the page, below {@code /api/meshspan}. */
public final class MeshspanApi {
  private static final Duration DEFAULT_RANGE = Duration.ofMinutes(15);
  private static final int DEFAULT_NAMES = 20;
  private static final int MAX_NAMES = 1_000;

  private final QueryService queries;
  private final Supplier<BackendStatistics> statistics;
  private final Supplier<List<TaskHealth>> tasks;
  private final Supplier<List<Finding>> findings;
  private final Clock clock;
  private final NameSearch names;

  public MeshspanApi(
      QueryService queries,
      Supplier<BackendStatistics> statistics,
      Supplier<List<TaskHealth>> tasks,
      Supplier<List<Finding>> findings,
      Clock clock) {
    this.queries = queries;
    this.statistics = statistics;
    this.tasks = tasks;
    this.findings = findings;
    this.clock = clock;
    this.names = new NameSearch(clock);
  }

  public void mount(ServerBuilder server) {
    server
        .service("/api/meshspan/registry", Endpoint.get(PlainText::of, this::registry))
        .service("/api/meshspan/services", route(this::services))
        .service("/api/meshspan/families", route(this::families))
        .service("/api/meshspan/calls", route(this::calls))
        .service("/api/meshspan/names", route(this::names))
        .service("/api/meshspan/status", route(this::status));
    new TraceApi(queries, findings, this::range).mount(server);
    new ProtocolApi(queries, this::range).mount(server);
    new ServiceApi(queries, this::range).mount(server);
    new ExportApi(queries, this::range).mount(server);
  }

  private ResponseBody registry(ApiRequest request) {
    String json = queries.classifier().registry().json();
    return new ResponseBody(MediaType.JSON, out -> out.write(json.getBytes(UTF_8)));
  }

  private ServiceList services(ApiRequest request) {
    return ServiceList.of(queries.askedBy(request));
  }

  private FamilyCounts families(ApiRequest request) {
    return queries.askedBy(request).families(range(request));
  }

  private InstanceCalls<ProcessName> calls(ApiRequest request) {
    QueryService scoped = MeshParameter.queriesOf(request, queries);
    InstanceCalls<Resource> calls = scoped.callsBetweenInstances(range(request));
    return calls.map(NodeNames.ofProcesses(scoped, calls.processes())::processName);
  }

  private FoundNames names(ApiRequest request) {
    String text = request.parameters().text("q").orElse("").strip();
    int limit = ProtocolApi.number(request.parameters(), "limit", DEFAULT_NAMES, MAX_NAMES);
    return names.find(MeshParameter.queriesOf(request, queries), range(request), text, limit);
  }

  private BackendStatus status(ApiRequest request) {
    int queryPort = request.context().localAddress().getPort();
    return BackendStatus.of(statistics.get(), tasks.get(), queryPort, queries.askedBy(request));
  }

  private TimeRange range(ApiRequest request) {
    return request.parameters().range(TimeUnit.NANOSECONDS, clock.instant(), DEFAULT_RANGE);
  }
}
