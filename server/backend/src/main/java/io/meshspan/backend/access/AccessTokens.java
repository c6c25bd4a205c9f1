package io.meshspan.backend.access;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The tokens that a backend accepts, with their rights. A token in several files has the rights of
 * each. Thread-safe.
 */
public final class AccessTokens {
  /** How often to call {@link #reload}. */
  public static final Duration RELOAD_INTERVAL = Duration.ofMillis(500);

  private final Map<Right, TokenListFile> files = new EnumMap<>(Right.class);

  private AccessTokens(Map<Right, Path> paths) {
    paths.forEach((right, path) -> files.put(right, new TokenListFile(right.flag(), path)));
  }

  /**
   * Reads files with one token a line.
   *
   * @throws AccessException when a file is missing, empty or readable by everybody, or has an
   *     invalid line
   */
  public static AccessTokens read(Map<Right, Path> files) {
    return new AccessTokens(files);
  }

  /**
   * Applies changes of the files.
   *
   * @throws AccessException with the files' problems, after all of them were applied
   */
  public void reload() {
    List<String> problems =
        files.values().stream().flatMap(file -> file.reload().stream()).toList();
    if (!problems.isEmpty()) {
      throw new AccessException(String.join("; ", problems));
    }
  }

  /** The number of valid tokens in this right's file; 0 without such a file. */
  public int count(Right right) {
    return files.containsKey(right) ? files.get(right).accepted().size() : 0;
  }

  /** Whether a token in this right's file is in another file too, and so has more rights. */
  public boolean isWidened(Right right) {
    return right != Right.ALL
        && files.containsKey(right)
        && files.get(right).accepted().stream().anyMatch(token -> rightsOf(token).size() > 1);
  }

  boolean isValid(AccessToken token) {
    return !rightsOf(token).isEmpty();
  }

  boolean allows(AccessToken token, Right right) {
    List<Right> rights = rightsOf(token);
    return rights.contains(right) || rights.contains(Right.ALL);
  }

  List<Right> rightsOf(AccessToken token) {
    return files.keySet().stream()
        .filter(right -> files.get(right).accepted().contains(token))
        .toList();
  }
}
