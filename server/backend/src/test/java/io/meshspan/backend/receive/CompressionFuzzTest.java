package io.meshspan.backend.receive;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Client;
import io.meshspan.backend.receive.ingest.Compression;
import io.meshspan.backend.receive.ingest.MessageBudget;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.Arguments;

/** The first byte selects the compression. */
final class CompressionFuzzTest extends FuzzTarget {
  private static final List<String> ENCODINGS =
      List.of("gzip", "zlib", "zstd", "snappy", "x-snappy-framed", "lz4");

  private final MessageBudget budget = new MessageBudget(new ReceiveLimits(64 << 10, 1, 64 << 10));

  CompressionFuzzTest() {
    super(Mutator.Syntax.BINARY, RejectedMessageException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    String encoding =
        ENCODINGS.get(input.length > 0 ? Math.floorMod(input[0], ENCODINGS.size()) : 0);
    try (MessageBudget.Reservation reservation = budget.open()) {
      return Compression.decompress(encoding, Mutator.replace(input, 0, 1), reservation).length > 0;
    }
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return CompressionTest.samples()
        .map(Arguments::get)
        .filter(sample -> !sample[0].equals("deflate"))
        .map(sample -> input((String) sample[0], (String) sample[1]))
        .toList();
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many zstd frames",
        scale -> input("zstd", "28b52ffd0058080000611b000062".repeat(100 * scale)),
        "many snappy chunks",
        scale -> input("snappy", "ff060000734e61507059" + "01050000786ee42861".repeat(100 * scale)),
        "many lz4 blocks",
        scale -> input("lz4", "04224d18604082" + "0100008061".repeat(100 * scale) + "00000000"),
        "empty gzip members",
        scale ->
            input(
                "gzip",
                "1f8b080000000000000303000000000000000000".repeat(500 * scale)
                    + HexFormat.of().formatHex(Client.gzip(new byte[1]))));
  }

  private static byte[] input(String encoding, String hex) {
    return Mutator.replace(
        HexFormat.of().parseHex(hex),
        0,
        0,
        (byte) ENCODINGS.indexOf(encoding.toLowerCase(Locale.ROOT)));
  }

  @Test
  void thousandsOfEmptyGzipMembersDoNotOverflowTheStack() throws Exception {
    assertThat(parse(shapes().get("empty gzip members").apply(100))).isTrue();
  }
}
