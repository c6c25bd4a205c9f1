package io.meshspan.backend.api.meshspan;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import io.meshspan.backend.api.endpoint.ApiRequest;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.query.StoreWarnings;
import io.meshspan.store.StoreWarning;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** A JSON object that ends with the field {@code warnings} if the store has any. */
final class MeshspanResponse {
  private MeshspanResponse() {}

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
      if (getOutputContext().getParent().inRoot()) {
        write(warnings.list());
      }
      super.writeEndObject();
    }

    private void write(List<StoreWarning> all) throws IOException {
      if (all.isEmpty()) {
        return;
      }
      writeArrayFieldStart("warnings");
      for (StoreWarning each : all) {
        writeStartObject();
        writeStringField("kind", each.kind().name().toLowerCase(Locale.ROOT));
        writeStringField("message", each.message());
        writeEndObject();
      }
      writeEndArray();
    }
  }
}
