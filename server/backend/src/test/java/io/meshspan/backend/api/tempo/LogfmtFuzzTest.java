package io.meshspan.backend.api.tempo;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

final class LogfmtFuzzTest extends FuzzTarget {

  LogfmtFuzzTest() {
    super(Mutator.Syntax.TEXT, InvalidParameterException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    Map<String, String> pairs = Logfmt.parse("tags", new String(input, UTF_8));
    if (!Logfmt.parse("tags", Logfmt.format(pairs)).equals(pairs)) {
      throw new AssertionError("formatting changes " + pairs);
    }
    return !pairs.isEmpty();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return texts(
        Logfmt.format(Map.of("sql", "a \"b\" \\")),
        "service.name=a error b= c=d=e",
        "a=\"\\u00e9\\n\\'\" b=1");
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many pairs",
        repeated("", "k@=v ", 10, ""),
        "many escapes",
        repeated("k=\"", "\\u00e9", 100, "\""));
  }
}
