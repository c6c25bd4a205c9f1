package io.meshspan.backend.api.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.page.TraceLink;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.stream.Stream;

/** Notes with links to a tool call's traces in another backend. */
final class TraceLinkNotes {
  private TraceLinkNotes() {}

  static List<String> of(Tool tool, JsonNode arguments, TraceLink link) {
    if (tool.name().equals("findings")) {
      return List.of("A trace that is no longer stored here may be at " + link.template());
    }
    return Stream.of("trace_id", "first", "second")
        .flatMap(name -> TraceId.ofHex(arguments.path(name).asText("")).stream())
        .map(id -> "Another backend may have this trace: " + link.to(id.hex()))
        .toList();
  }
}
