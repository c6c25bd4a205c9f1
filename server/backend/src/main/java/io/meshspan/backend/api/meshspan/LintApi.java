package io.meshspan.backend.api.meshspan;

import com.linecorp.armeria.server.ServerBuilder;
import io.meshspan.backend.family.LiveLint;

/** The route that says where received spans differ from the registry. */
public record LintApi(LiveLint lint) {
  public void mount(ServerBuilder server) {
    server.service("/api/meshspan/lint", MeshspanResponse.route(request -> lint.report()));
  }
}
