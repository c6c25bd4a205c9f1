package io.meshspan.backend.sampling;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

final class SamplingFileFuzzTest extends FuzzTarget {
  private static final String HALF = "\"type\":\"probabilistic\",\"param\":0.5";

  SamplingFileFuzzTest() {
    super(Mutator.Syntax.TEXT, IllegalArgumentException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    StrategyFile.parse(new String(input, UTF_8)).of("s");
    return true;
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return texts(
        "{\"default_strategy\":{"
            + HALF
            + ",\"operation_strategies\":[{\"operation\":\"o\","
            + HALF
            + "}]}}",
        "{\"service_strategies\":[{\"service\":\"s\",\"type\":\"ratelimiting\",\"param\":\"5\"}]}");
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many services",
        repeated("{\"service_strategies\":[", "{\"service\":\"@\"," + HALF + "},", 50, "]}"),
        "many operations",
        repeated(
            "{\"default_strategy\":{" + HALF + ",\"operation_strategies\":[",
            "{\"operation\":\"@\"," + HALF + "},",
            50,
            "]}}"));
  }
}
