package io.meshspan.cli.up;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** The default data directory, in the platform's folder for a user's data. */
final class UserDataFolder {
  private UserDataFolder() {}

  /** The directory of the backend whose web UI has this port. */
  static Path of(int port, String os, Map<String, String> environment) {
    Path base = Path.of(environment.getOrDefault("XDG_DATA_HOME", ""));
    if (!base.isAbsolute()) { // XDG's specification ignores empty and relative paths
      String home = environment.getOrDefault("HOME", "");
      home = home.isEmpty() ? System.getProperty("user.home") : home;
      base =
          os.startsWith("Windows")
              ? Path.of(environment.getOrDefault("LOCALAPPDATA", home + "/AppData/Local"))
              : Path.of(
                  home, os.startsWith("Mac") ? "Library/Application Support" : ".local/share");
    }
    return base.resolve("meshspan").resolve(String.valueOf(port));
  }

  /** Creates the directory so that other users cannot read it. */
  static void create(Path directory) {
    try {
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (IOException | UnsupportedOperationException e) {
      // The store creates it or reports the error. On Windows, it inherits the user's permissions.
    }
  }
}
