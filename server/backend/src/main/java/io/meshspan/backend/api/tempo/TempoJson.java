package io.meshspan.backend.api.tempo;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.Message;
import io.meshspan.backend.api.endpoint.JsonResponse;
import io.meshspan.backend.api.endpoint.ResponseBody;
import io.meshspan.backend.api.otlp.ProtobufJson;
import io.meshspan.backend.api.otlp.ProtobufJson.Flavour;
import java.util.Set;

/** Tempo's responses as JSON. */
final class TempoJson {
  /** Fields that are written even when they are empty. */
  private static final Set<String> REQUIRED =
      Set.of(
          "tempopb.Exemplar.labels",
          "tempopb.InstantSeries.labels",
          "tempopb.SearchTagValuesResponse.tagValues",
          "tempopb.SearchTagValuesV2Response.tagValues",
          "tempopb.SearchTagsResponse.tagNames",
          "tempopb.SearchTagsV2Response.scopes",
          "tempopb.TagValue.value",
          "tempopb.TimeSeries.labels",
          "tempopb.TimeSeries.samples",
          "tempopb.TraceSearchMetadata.rootServiceName");

  private TempoJson() {}

  static ProtobufJson writer(JsonGenerator json) {
    return new ProtobufJson(
        json, Flavour.PROTOBUF, field -> REQUIRED.contains(field.getFullName()));
  }

  static ResponseBody of(Message message) {
    return JsonResponse.of(json -> writer(json).write(message));
  }
}
