package io.meshspan.backend.receive.zipkin;

import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** In hex, a field is its type, its id and its value; 00 ends a struct. */
final class ZipkinThriftFuzzTest extends FuzzTarget {
  private static final String IDS =
      "0a0001 000000000000000a 0a0004 0000000000000001 0a000a 0000000000000005";
  private static final String HOST =
      "080001 0a000001 060002 0050 0b0003 00000001 41 0b0004 00000010" + "01".repeat(16) + "00";

  private final ZipkinThriftDecoder decoder = new ZipkinThriftDecoder(ReceiveLimits.standard());

  ZipkinThriftFuzzTest() {
    super(Mutator.Syntax.BINARY, RejectedMessageException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    return !decoder.parse(input).spans().isEmpty();
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return List.of(
        spans(1, "0f0006 0c00000002" + annotation("6373") + annotation("7372")),
        spans(2, "0b0003 00000001 6e 0a0005 0000000000000002 0a000b 0000000000000003"),
        spans(1, "0f0008 0c00000002" + tag("6b") + tag("7361")));
  }

  @Override
  protected String dictionary() {
    return """
        cr ss ms mr ws wr ca ma lc
        """;
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many spans",
        scale -> spans(100 * scale, ""),
        "many annotations",
        scale ->
            spans(
                1, "0f0006 0c%08x".formatted(100 * scale) + annotation("7878").repeat(100 * scale)),
        "many tags",
        scale ->
            spans(
                1,
                "0f0008 0c%08x".formatted(100 * scale)
                    + IntStream.range(0, 100 * scale)
                        .mapToObj(i -> tag(HexFormat.of().formatHex(utf8("k" + i))))
                        .collect(Collectors.joining())));
  }

  private static String annotation(String value) {
    return "0a0001 0000000000000005 0b0002 00000002" + value + "0c0003" + HOST + "00";
  }

  private static String tag(String key) {
    return "0b0001 %08x %s 0b0002 00000004 000000c8 080003 00000003 0c0004 %s 00"
        .formatted(key.length() / 2, key, HOST);
  }

  private static byte[] spans(int count, String fields) {
    return HexFormat.of()
        .parseHex(
            ("0c%08x".formatted(count) + (IDS + fields + "00").repeat(count)).replace(" ", ""));
  }
}
