package io.meshspan.backend.api.meshspan;

import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.query.QueryService;
import io.meshspan.store.node.MeshId;

/** The parameter {@code mesh}. A name without spans is no error, since a mesh may be idle. */
final class MeshParameter {
  private MeshParameter() {}

  /** The queries of this request: of its mesh, or of all if it names none. */
  static QueryService queriesOf(ApiRequest request, QueryService all) {
    QueryService queries = all.askedBy(request);
    return request.parameters().text("mesh").map(MeshId::new).map(queries::inMesh).orElse(queries);
  }
}
