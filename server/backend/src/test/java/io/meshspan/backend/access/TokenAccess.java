package io.meshspan.backend.access;

import io.meshspan.api.FilePermissions;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tokens in files. */
public final class TokenAccess {
  static final String TOKEN = "4f1f6b0f2f5f4c3c9d0a7e8b6c5d4e3f";

  private TokenAccess() {}

  static Access on(InetAddress address, Path folder) throws IOException {
    return access(
        address,
        AccessTokens.read(Map.of(Right.ALL, write(folder.resolve("token"), TOKEN + "\n"))));
  }

  /** Access on loopback, with a file for each right that is named after it. */
  public static Access withFilesFor(Path folder, Right... rights) throws IOException {
    Map<Right, Path> files = new EnumMap<>(Right.class);
    for (Right right : rights) {
      files.put(right, write(folder.resolve(right.name()), tokenFor(right)));
    }
    return access(Access.loopback(), AccessTokens.read(files));
  }

  public static String tokenFor(Right right) {
    return right + "-" + TOKEN;
  }

  static Path write(Path file, String text) throws IOException {
    return FilePermissions.set(Files.writeString(file, text), "rw-------");
  }

  /** Reloads as often as a backend does in 10 s. Returns the last problem, or "". */
  static String applyChanges(AccessTokens tokens) {
    String problem = "";
    for (long i = 0; i < Duration.ofSeconds(10).dividedBy(AccessTokens.RELOAD_INTERVAL); i++) {
      try {
        tokens.reload();
      } catch (AccessException e) {
        problem = e.getMessage();
      }
    }
    return problem;
  }

  private static Access access(InetAddress address, AccessTokens tokens) {
    return new Access(
        address, Optional.of(tokens), Optional.empty(), Set.of(), Access.Unprotected.REFUSED);
  }
}
