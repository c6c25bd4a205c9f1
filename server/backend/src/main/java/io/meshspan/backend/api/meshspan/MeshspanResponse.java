package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.Endpoint;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.http.PlainText;
import io.meshspan.query.limits.StoreWarnings;
import java.io.IOException;

/** A JSON object that ends with the field {@code warnings} if the store has any. */
final class MeshspanResponse {
  private MeshspanResponse() {}

  interface View {
    Object query(ApiRequest request) throws IOException;
  }

  /** Returns a GET route that responds with a record; see {@link ViewJson}. */
  static Endpoint route(View view) {
    return Endpoint.get(
        PlainText::of, request -> of(request, json -> ViewJson.write(view.query(request), json)));
  }

  static ResponseBody of(ApiRequest request, JsonResponse.Writer object) {
    return JsonResponse.of(json -> object.write(new WarningsAtEnd(json, request.warnings())));
  }

  /** Queries run while a response is streamed, so the warnings are complete only at its end. */
  private static final class WarningsAtEnd extends JsonGeneratorDelegate {
    private final StoreWarnings warnings;

    WarningsAtEnd(JsonGenerator json, StoreWarnings warnings) {
      super(json);
      this.warnings = warnings;
    }

    @Override
    public void writeEndObject() throws IOException {
      if (getOutputContext().getParent().inRoot() && !warnings.list().isEmpty()) {
        ViewJson.writeField("warnings", warnings.list(), delegate);
      }
      super.writeEndObject();
    }
  }
}
