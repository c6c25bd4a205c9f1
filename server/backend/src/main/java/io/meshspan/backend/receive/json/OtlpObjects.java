package io.meshspan.backend.receive.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.ingest.RejectedSpanException;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;

/** Decodes the objects of OTLP/JSON. Either exception rejects only the spans of that object. */
public interface OtlpObjects {
  Resource resource(JsonNode json) throws RejectedMessageException, RejectedSpanException;

  Scope scope(JsonNode json) throws RejectedMessageException, RejectedSpanException;

  /** Returns a span with an empty scope and resource. */
  Span span(JsonNode json) throws RejectedMessageException, RejectedSpanException;
}
