package io.meshspan.cli.up;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UserDataFolderTest {
  @TempDir Path home;

  @ParameterizedTest
  @CsvSource({
    "Linux,      '',       .local/share",
    "Linux,      relative, .local/share",
    "Mac OS X,   '',       Library/Application Support",
    "Windows 11, '',       local"
  })
  void followsThePlatformWithoutAValidXdgDataHome(String os, String xdg, String expected) {
    var environment =
        Map.of("HOME", "" + home, "XDG_DATA_HOME", xdg, "LOCALAPPDATA", "" + home.resolve("local"));

    assertThat(UserDataFolder.of(16_686, os, environment))
        .isEqualTo(home.resolve(expected).resolve("meshspan/16686"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Linux", "Mac OS X", "Windows 11"})
  void xdgDataHomeWinsOnEveryPlatform(String os) {
    assertThat(UserDataFolder.of(17_686, os, Map.of("XDG_DATA_HOME", "" + home)))
        .isEqualTo(home.resolve("meshspan/17686"));
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void otherUsersCannotReadIt() throws IOException {
    Path directory = home.resolve("meshspan/16686");

    UserDataFolder.create(directory);

    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
        .isEqualTo("rwx------");
  }
}
