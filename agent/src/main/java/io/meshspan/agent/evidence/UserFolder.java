package io.meshspan.agent.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** The temporary folder for what a process leaves to its next start. */
public final class UserFolder {
  private UserFolder() {}

  /** Creates it if need be. The demo uses it too, and refuses one that others can enter. */
  public static Path in(Path temporary) throws IOException {
    String user = System.getProperty("user.name").replaceAll("[^A-Za-z0-9]", "_");
    Path folder = temporary.resolve("meshspan-" + user);
    if (Files.isSymbolicLink(folder)) {
      throw new IOException(folder + " is a link");
    }
    return Files.createDirectories(folder, permissions(folder, "rwx------"));
  }

  /** The attributes for a new file; none on Windows, where the temporary folder is the user's. */
  public static FileAttribute<?>[] permissions(Path path, String posix) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(posix))
        }
        : new FileAttribute<?>[0];
  }
}
