package io.meshspan.backend.receive.otlp;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.meshspan.backend.receive.ingest.DecodedBatch;
import io.meshspan.backend.receive.ingest.JsonInput;
import io.meshspan.backend.receive.ingest.JsonObject;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectReason;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.backend.receive.protobuf.ProtobufWireReader;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts OTLP data points, and rejects them in a partial success. An error status would make SDKs
 * log each export. Thread-safe.
 */
public final class DiscardedMetrics implements SignalDecoder {
  private static final Logger LOG = LoggerFactory.getLogger(DiscardedMetrics.class);

  /** The fields of {@code Metric} for a gauge, a sum, both histograms and a summary. */
  private static final Set<Integer> DATA_FIELDS = Set.of(5, 7, 9, 10, 11);

  private final AtomicLong total = new AtomicLong();

  /** The data points since the start. */
  public long count() {
    return total.get();
  }

  @Override
  public String rejectedField() {
    return "rejectedDataPoints";
  }

  @Override
  public DecodedBatch decode(byte[] protobuf) throws RejectedMessageException {
    ProtobufWireReader in = new ProtobufWireReader(protobuf);
    LongAdder points = new LongAdder();
    try {
      in.readMessages(
          1, () -> in.readMessages(2, () -> in.readMessages(2, () -> metric(in, points))));
    } catch (IOException e) {
      throw RejectedMessageException.malformed(
          "the message is not an ExportMetricsServiceRequest: " + e.getMessage());
    }
    return reject(points.sum());
  }

  private static void metric(ProtobufWireReader in, LongAdder points) throws IOException {
    for (int tag = in.tag(); tag != 0; tag = in.tag()) {
      if (DATA_FIELDS.contains(tag >>> 3) && (tag & 7) == ProtobufWireReader.BYTES) {
        int outer = in.enter();
        in.readMessages(1, points::increment);
        in.leave(outer);
      } else {
        in.skip(tag);
      }
    }
  }

  @Override
  public DecodedBatch decodeJson(byte[] json) throws RejectedMessageException {
    LongAdder points = new LongAdder();
    JsonInput.readBody(
        json,
        "metrics",
        in -> {
          JsonParser parser = in.parser();
          while (parser.nextToken() != null) {
            if (parser.hasToken(JsonToken.FIELD_NAME)
                && JsonObject.camelCase(parser.currentName()).equals("dataPoints")
                && parser.nextToken() == JsonToken.START_ARRAY) {
              while (parser.nextToken() != JsonToken.END_ARRAY) {
                parser.skipChildren();
                points.increment();
              }
            }
          }
        });
    return reject(points.sum());
  }

  private DecodedBatch reject(long points) {
    if (points > 0 && total.getAndAdd(points) == 0) {
      LOG.warn("An application sends OTLP metrics. {}.", RejectReason.METRICS.text());
    }
    DecodedBatch batch = new DecodedBatch("data points", ReceiveLimits.standard());
    batch.reject(RejectReason.METRICS, points);
    return batch;
  }
}
