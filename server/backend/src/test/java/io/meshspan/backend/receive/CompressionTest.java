package io.meshspan.backend.receive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.meshspan.backend.receive.ingest.Compression;
import io.meshspan.backend.receive.ingest.MessageBudget;
import io.meshspan.backend.receive.ingest.MessageBudget.Reservation;
import io.meshspan.backend.receive.ingest.ReceiveLimits;
import io.meshspan.backend.receive.ingest.RejectedMessageException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The samples are from gzip, zlib, zstd and lz4; those of Snappy follow its format description. */
final class CompressionTest {
  private static final String TEXT = "raft.commit ".repeat(100);
  private static final String ZSTD_BLOCK = "9d000060726166742e636f6d6d6974200100a1fc2f49";
  private static final String ZSTD = "28b52ffd0458" + ZSTD_BLOCK + "258baae4";
  private static final String LZ4_BLOCK =
      "1a000000cf726166742e636f6d6d6974200c00ffffffff90506d6d697420";
  private static final String LZ4 = "04224d186440a7" + LZ4_BLOCK + "00000000e3f0bd5c";
  private static final String SNAPPY =
      "b0092c726166742e636f6d6d697420" + "fe0c00".repeat(18) + "8e0c00";
  private static final String SNAPPY_START = "ff060000734e61507059";
  private static final String SNAPPY_FRAMED = SNAPPY_START + "004c0000057f3a3e" + SNAPPY;

  static Stream<Arguments> samples() {
    return Stream.of(
        arguments(
            "GZIP",
            "1f8b08000000000000032b4a4c2bd14bcecfcdcd2c51281a658fb247d9a3ec41cc06009fbf90a3b0040000"),
        arguments("zlib", "789c2b4a4c2bd14bcecfcdcd2c51281a658fb247d9a3ec41cc0600e845c3a0"),
        arguments("deflate", "789c2b4a4c2bd14bcecfcdcd2c51281a658fb247d9a3ec41cc0600e845c3a0"),
        arguments("zstd", ZSTD),
        arguments("zstd", "28b52ffd0488" + ZSTD_BLOCK + "258baae4"), // a window of 128 MiB
        arguments("zstd", "28b52ffd60b003" + ZSTD_BLOCK), // a single segment
        arguments("snappy", SNAPPY),
        arguments("snappy", SNAPPY_FRAMED),
        arguments("x-snappy-framed", SNAPPY_FRAMED),
        arguments("lz4", LZ4),
        // With the content's size and block checksums.
        arguments(
            "lz4", "04224d187c40b00400000000000071" + LZ4_BLOCK + "9feeb10f00000000e3f0bd5c"));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void contentIsAcceptedUpToTheLimit(String encoding, String hex) throws Exception {
    assertThat(text(encoding, hex, 1 << 20)).isEqualTo(TEXT);
    assertThat(text(encoding, hex, TEXT.length())).isEqualTo(TEXT);
    for (int limit : List.of(TEXT.length() - 1, 100)) {
      assertThatThrownBy(() -> text(encoding, hex, limit)).hasMessageContaining("too large");
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void truncatedInputIsMalformed(String encoding, String hex) {
    for (int end = SNAPPY_START.length() + 2; end < hex.length(); end += 2) {
      String start = hex.substring(0, end);
      assertThatThrownBy(() -> text(encoding, start, 1 << 20))
          .hasMessageStartingWith("the body is not " + encoding);
    }
  }

  @ParameterizedTest
  @MethodSource("samples")
  void contentCountsTowardsTheBudget(String encoding, String hex) throws Exception {
    MessageBudget budget = new MessageBudget(new ReceiveLimits(2_000, 1, 2_000));
    budget.open().growTo(1_000);
    assertThatThrownBy(
            () -> Compression.decompress(encoding, HexFormat.of().parseHex(hex), budget.open()))
        .hasMessageContaining("again later");
  }

  @Test
  void framesAreConcatenatedAndPaddingIsSkipped() throws Exception {
    String skippable = "532a4d1802000000abcd";
    assertThat(text("zstd", ZSTD + skippable + ZSTD, 9_000)).isEqualTo(TEXT + TEXT);
    assertThat(text("lz4", LZ4 + skippable + LZ4, 9_000)).isEqualTo(TEXT + TEXT);
    assertThat(text("snappy", SNAPPY_FRAMED + "fe01000000" + SNAPPY_FRAMED, 9_000))
        .isEqualTo(TEXT + TEXT);
  }

  @Test
  void uncompressedBlocksAreCopied() throws Exception {
    assertThat(text("zstd", "28b52ffd005808000061" + "1b000062", 9)).isEqualTo("abbb");
    assertThat(text("lz4", "04224d18604082" + "010000806100000000", 9)).isEqualTo("a");
    assertThat(text("snappy", SNAPPY_START + "01050000786ee42861", 9)).isEqualTo("a");
  }

  @ParameterizedTest
  @CsvSource({
    "snappy, ffffffff0700, is not snappy", // declares 2 GiB
    "snappy, ff060000734e61507059010500000000000061, is damaged", // a wrong checksum
    "zlib, 78bb000000010300, is not zlib", // needs a dictionary
    "zstd, 28b52ffd015807, dictionary",
    "lz4, 04224d184040c0, linked blocks"
  })
  void unreadableInputIsExplained(String encoding, String hex, String reason) {
    assertThatThrownBy(() -> text(encoding, hex, 1 << 20)).hasMessageContaining(reason);
  }

  private static String text(String encoding, String hex, int limit)
      throws RejectedMessageException {
    Reservation reservation = new MessageBudget(new ReceiveLimits(limit, 1, limit)).open();
    return new String(
        Compression.decompress(encoding, HexFormat.of().parseHex(hex), reservation),
        StandardCharsets.UTF_8);
  }
}
