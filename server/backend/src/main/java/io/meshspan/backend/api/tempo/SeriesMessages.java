package io.meshspan.backend.api.tempo;

import com.fasterxml.jackson.core.JsonGenerator;
import io.meshspan.backend.api.otlp.OtlpValues;
import io.meshspan.backend.api.otlp.ProtobufJson;
import io.meshspan.proto.tempo.Exemplar;
import io.meshspan.proto.tempo.InstantSeries;
import io.meshspan.proto.tempo.PartialStatus;
import io.meshspan.proto.tempo.QueryInstantResponse;
import io.meshspan.proto.tempo.QueryRangeResponse;
import io.meshspan.proto.tempo.Sample;
import io.meshspan.proto.tempo.SearchMetrics;
import io.meshspan.proto.tempo.TimeSeries;
import io.meshspan.query.series.Series;
import io.meshspan.query.series.SeriesResult;
import java.io.IOException;

/** Converts the results of metrics queries. */
final class SeriesMessages {
  private SeriesMessages() {}

  static QueryRangeResponse range(MetricsRequest.Result result) {
    QueryRangeResponse.Builder response = rangeWithoutSeries(result);
    result.series().series().forEach(each -> response.addSeries(series(each)));
    return response.build();
  }

  private static QueryRangeResponse.Builder rangeWithoutSeries(MetricsRequest.Result result) {
    return QueryRangeResponse.newBuilder()
        .setMetrics(metrics(result))
        .setStatus(status(result))
        .setMessage(result.partial().orElse(""));
  }

  /** Writes the response series by series, since all of them can take hundreds of megabytes. */
  static void writeRange(MetricsRequest.Result result, JsonGenerator json) throws IOException {
    ProtobufJson messages = TempoJson.writer(json);
    json.writeStartObject();
    json.writeArrayFieldStart("series");
    for (Series each : result.series().series()) {
      messages.write(series(each));
    }
    json.writeEndArray();
    messages.writeFields(rangeWithoutSeries(result).build());
    json.writeEndObject();
  }

  /** An intermediate response: its job is not complete. */
  static QueryRangeResponse part(SeriesResult part, long inspectedTraces, long inspectedSpans) {
    QueryRangeResponse.Builder response =
        QueryRangeResponse.newBuilder()
            .setMetrics(
                SearchMetrics.newBuilder()
                    .setInspectedTraces((int) inspectedTraces)
                    .setInspectedSpans(inspectedSpans)
                    .setTotalJobs(1));
    part.series().forEach(each -> response.addSeries(series(each)));
    return response.build();
  }

  static QueryInstantResponse instant(MetricsRequest.Result result) {
    QueryInstantResponse.Builder response =
        QueryInstantResponse.newBuilder()
            .setMetrics(metrics(result))
            .setStatus(status(result))
            .setMessage(result.partial().orElse(""));
    for (Series each : result.series().series()) {
      response.addSeries(
          InstantSeries.newBuilder()
              .addAllLabels(OtlpValues.attributes(each.labels()))
              .setValue(each.samples().get(0).value()));
    }
    return response.build();
  }

  private static TimeSeries series(Series from) {
    TimeSeries.Builder series =
        TimeSeries.newBuilder().addAllLabels(OtlpValues.attributes(from.labels()));
    for (Series.Sample each : from.samples()) {
      series.addSamples(
          Sample.newBuilder().setValue(each.value()).setTimestampMs(each.epochMillis()));
    }
    for (Series.Exemplar each : from.exemplars()) {
      series.addExemplars(
          Exemplar.newBuilder()
              .addAllLabels(OtlpValues.attributes(each.labels()))
              .setValue(each.value())
              .setTimestampMs(each.epochMillis()));
    }
    return series.build();
  }

  private static PartialStatus status(MetricsRequest.Result result) {
    return result.partial().isPresent() ? PartialStatus.PARTIAL : PartialStatus.COMPLETE;
  }

  private static SearchMetrics metrics(MetricsRequest.Result result) {
    return SearchMetrics.newBuilder()
        .setInspectedTraces((int) result.inspectedTraces())
        .setInspectedSpans(result.inspectedSpans())
        .setCompletedJobs(1)
        .setTotalJobs(1)
        .build();
  }
}
