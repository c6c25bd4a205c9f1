package io.meshspan.bench.backend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * The measurements of a backend.
 *
 * @param load the report of {@code meshspan load}
 * @param received spans of this load that the backend has received
 * @param warmUpSpans spans that it received before
 * @param cpuSeconds its processor time from the start of the load until all spans were processed
 * @param diskBytes the size of its data after a flush, without temporary files
 * @param temporaryBytes the size of its write-ahead and other temporary files at the end of the
 *     load
 * @param peakMemory its largest resident memory, in bytes
 */
record BackendResult(
    String name,
    JsonNode load,
    long received,
    long warmUpSpans,
    double cpuSeconds,
    long diskBytes,
    long temporaryBytes,
    long peakMemory,
    Map<String, QueryTimings> queries,
    int failedQueries) {

  long created() {
    return load.path("created").longValue();
  }

  long lost() {
    return created() - received;
  }

  /** The lost spans that the sender gave up, for example because its queue was full. */
  long droppedBySender() {
    return load.path("dropped").longValue();
  }

  double spansPerCpuSecond() {
    return received / cpuSeconds;
  }

  double bytesPerSpan() {
    return (double) diskBytes / (received + warmUpSpans);
  }

  ObjectNode json() {
    ObjectNode json = new ObjectMapper().createObjectNode();
    json.put("name", name);
    json.put("created", created());
    json.put("received", received);
    json.put("warmUpSpans", warmUpSpans);
    json.put("lost", lost());
    json.put("droppedBySender", droppedBySender());
    json.put("cpuSeconds", cpuSeconds);
    json.put("spansPerCpuSecond", spansPerCpuSecond());
    json.put("diskBytes", diskBytes);
    json.put("temporaryBytes", temporaryBytes);
    json.put("bytesPerSpan", bytesPerSpan());
    json.put("peakMemoryBytes", peakMemory);
    json.put("failedQueries", failedQueries);
    queries.forEach((query, timings) -> json.withObject("/queries").set(query, timings.json()));
    json.set("load", load);
    return json;
  }
}
