package io.meshspan.demo.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.cli.common.UserErrorException;
import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

final class FaultScheduleFuzzTest extends FuzzTarget {
  private static final Path FILE = Path.of("faults");

  FaultScheduleFuzzTest() {
    super(Mutator.Syntax.TEXT, UserErrorException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    return FaultScheduleFile.parse(FILE, new String(input, UTF_8), FaultKind.ALL)
        .next(Duration.ofDays(100_000), kind -> List.of())
        .isPresent();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return texts(
        "30s pause node-2 for 10s # c",
        "1m delay node-1--node-2 by 300.0ms for \"20s\"",
        "9s drop a--b share 0.4\r\n1h pause leader");
  }

  @Override
  protected String dictionary() {
    return """
        999999h 0s 61s 0x1p-1 1f partition mesh
        """;
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many lines",
        repeated("", "@s pause node-1\n", 20, ""),
        "long target",
        repeated("1s pause ", "node-1,", 100, "a"),
        "long unknown kind",
        repeated("1s ", "x", 100, " a"),
        "long share",
        repeated("1s drop a share 0.", "1", 500, ""));
  }
}
