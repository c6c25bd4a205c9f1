package io.meshspan.backend.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.FilePermissions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Token files that change while the backend runs. */
final class TokenReloadTest {
  private static final String OLD = "old-0123456789abcdef";
  private static final String KEPT = "kept-0123456789abcdef";
  private static final String NEW = "new-0123456789abcdef";
  private static final String CUT_OFF = NEW.substring(0, 17);

  @TempDir Path folder;
  private Path file;
  private AccessTokens tokens;

  @BeforeEach
  void readTwoTokens() throws IOException {
    file =
        TokenAccess.write(folder.resolve("send"), "\ufeff" + OLD + "\r\n\r\n# brokers\r\n " + KEPT);
    tokens = AccessTokens.read(Map.of(Right.SEND, file));
    assertThat(valid()).containsExactly(OLD, KEPT);
  }

  private List<String> valid() {
    return Stream.of(OLD, KEPT, NEW, CUT_OFF)
        .filter(text -> tokens.isValid(AccessToken.parse(text).orElseThrow()))
        .toList();
  }

  @Test
  void aHalfWrittenFileChangesNothing() throws IOException {
    Files.writeString(file, "");
    assertThatThrownBy(tokens::reload).hasMessageContaining("is empty");
    Files.writeString(file, CUT_OFF);
    tokens.reload();
    assertThat(valid()).containsExactly(OLD, KEPT);

    Files.writeString(file, NEW + "\n" + KEPT);
    assertThat(TokenAccess.applyChanges(tokens)).isEmpty();
    assertThat(valid()).containsExactly(KEPT, NEW);
  }

  @Test
  void anEmptiedFileRevokesItsLastTokens() throws IOException {
    Files.writeString(file, "\n");
    assertThat(TokenAccess.applyChanges(tokens))
        .startsWith("--send-token-file: " + file + " is empty");
    assertThat(valid()).isEmpty();
  }

  @Test
  void aMissingFileHasNoTokensUntilItIsBack() throws IOException {
    Files.delete(file);
    assertThat(TokenAccess.applyChanges(tokens)).contains("there is no file");
    assertThat(valid()).isEmpty();

    TokenAccess.write(file, KEPT);
    assertThat(TokenAccess.applyChanges(tokens)).isEmpty();
    assertThat(valid()).containsExactly(KEPT);
  }

  @Test
  void anInvalidLineIsReportedAndTheOthersApply() throws IOException {
    Files.writeString(file, KEPT + "\n\nmy secret\n" + NEW);
    assertThat(TokenAccess.applyChanges(tokens)).contains("line 3").doesNotContain("my secret");
    assertThat(valid()).containsExactly(KEPT, NEW);
  }

  @Test
  void aFileThatEverybodyCanReadRevokesTokensButAddsNone() throws IOException {
    FilePermissions.assumeSupported(folder);
    FilePermissions.set(Files.writeString(file, KEPT + "\n" + NEW), "rw-r--r--");
    assertThat(TokenAccess.applyChanges(tokens)).contains("chmod o-r");
    assertThat(valid()).containsExactly(KEPT);
  }

  @Test
  void aBrokenFileDoesNotHoldUpAnother() throws IOException {
    Path full = TokenAccess.write(folder.resolve("full"), NEW);
    tokens = AccessTokens.read(Map.of(Right.SEND, file, Right.ALL, full));
    Files.delete(file);
    Files.writeString(full, KEPT);
    TokenAccess.applyChanges(tokens);
    assertThat(valid()).containsExactly(KEPT);
  }

  @Test
  void aTokenHasTheRightsOfEachFileThatListsIt() throws IOException {
    Path full = TokenAccess.write(folder.resolve("full"), OLD);
    tokens = AccessTokens.read(Map.of(Right.SEND, file, Right.ALL, full));
    AccessToken old = AccessToken.parse(OLD).orElseThrow();
    assertThat(tokens.allows(old, Right.READ)).isTrue();
    assertThat(tokens.isWidened(Right.SEND)).isTrue();

    Files.writeString(full, NEW);
    TokenAccess.applyChanges(tokens);
    assertThat(tokens.rightsOf(old)).containsExactly(Right.SEND);
    assertThat(tokens.isWidened(Right.SEND)).isFalse();
  }

  @Test
  void kubernetesSwapOfALinkIsNoticedWithTheSameSizeAndTime() throws IOException {
    FilePermissions.assumeSupported(folder);
    Path first =
        TokenAccess.write(Files.createDirectory(folder.resolve("..1")).resolve("token"), OLD);
    Path second =
        TokenAccess.write(Files.createDirectory(folder.resolve("..2")).resolve("token"), NEW);
    Files.setLastModifiedTime(second, Files.getLastModifiedTime(first));
    Path data = Files.createSymbolicLink(folder.resolve("..data"), Path.of("..1"));
    tokens =
        AccessTokens.read(
            Map.of(
                Right.ALL,
                Files.createSymbolicLink(folder.resolve("token"), Path.of("..data/token"))));

    Path next = Files.createSymbolicLink(folder.resolve("..data_tmp"), Path.of("..2"));
    Files.move(next, data, StandardCopyOption.ATOMIC_MOVE);

    assertThat(TokenAccess.applyChanges(tokens)).isEmpty();
    assertThat(valid()).containsExactly(NEW);
  }
}
