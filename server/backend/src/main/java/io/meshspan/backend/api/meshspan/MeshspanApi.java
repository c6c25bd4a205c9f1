package io.meshspan.backend.api.meshspan;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.meshspan.ViewRequest.View;
import io.meshspan.backend.http.PlainText;
import io.meshspan.backend.task.TaskHealth;
import io.meshspan.diagnosis.finding.Finding;
import io.meshspan.query.FamilyCounts;
import io.meshspan.query.QueryService;
import io.meshspan.query.ServiceList;
import io.meshspan.query.dependencies.InstanceCalls;
import io.meshspan.query.directory.FoundNames;
import io.meshspan.query.directory.NameSearch;
import io.meshspan.query.names.ProcessName;
import io.meshspan.query.protocols.NodeNames;
import io.meshspan.query.statistics.BackendStatistics;
import io.meshspan.store.model.Resource;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The API of the page, below {@code /api/meshspan}. */
public final class MeshspanApi {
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
    Map<String, View> views = new TreeMap<>(ProtocolApi.VIEWS);
    views.putAll(ServiceApi.VIEWS);
    views.put("services", request -> ServiceList.of(request.allMeshes()));
    views.put("families", request -> FamilyCounts.of(request.allMeshes(), request.range()));
    views.put("calls", MeshspanApi::calls);
    views.put("names", this::names);
    views.put("status", this::status);
    views.forEach((path, view) -> server.service("/api/meshspan/" + path, route(view)));
    server.service("/api/meshspan/registry", Endpoint.get(PlainText::of, this::registry));
    new TraceApi(queries, findings, clock).mount(server);
    new ExportApi(queries, clock).mount(server);
  }

  private Endpoint route(View view) {
    return MeshspanResponse.route(
        request -> view.query(new ViewRequest(request, queries.askedBy(request), clock.instant())));
  }

  private ResponseBody registry(ApiRequest request) {
    String json = queries.classifier().registry().json();
    return new ResponseBody(MediaType.JSON, out -> out.write(json.getBytes(UTF_8)));
  }

  private static InstanceCalls<ProcessName> calls(ViewRequest request) {
    QueryService scoped = request.queries();
    InstanceCalls<Resource> calls = InstanceCalls.of(scoped, request.range());
    return calls.map(NodeNames.ofProcesses(scoped, calls.processes())::processName);
  }

  private FoundNames names(ViewRequest request) {
    int limit = request.parameters().number("limit", DEFAULT_NAMES, 1, MAX_NAMES);
    return names.find(request.queries(), request.range(), request.stripped("q"), limit);
  }

  private BackendStatus status(ViewRequest request) {
    int queryPort = request.http().context().localAddress().getPort();
    return BackendStatus.of(statistics.get(), tasks.get(), queryPort, request.allMeshes());
  }
}
