package io.meshspan.backend.access;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tokens of one file, one a line. Since a reload may see a half-written file, a token is
 * accepted after two reads in a row, and revoked after several without it. No mistake in the file
 * keeps a removed token valid. Thread-safe.
 */
final class TokenListFile {
  /** About 5 s, for a command that empties the file and then fetches its content. */
  private static final int READS_UNTIL_REVOKED = 10;

  private static final Logger LOG = LoggerFactory.getLogger(TokenListFile.class);
  private static final String EXAMPLE = "such as \"openssl rand -hex 32\" prints";

  private final String flag;
  private final Path file;
  private final boolean isPipe;

  /** For each accepted token, how many reads in a row have lacked it. */
  private final Map<AccessToken, Integer> misses = new HashMap<>();

  private Set<AccessToken> lastRead;
  private volatile Set<AccessToken> accepted;

  /** The valid lines of one read, and its first problem. */
  private record Content(Set<AccessToken> tokens, boolean isSecret, Optional<String> problem) {}

  /** Reads the file, and throws {@link AccessException} if it has any problem. */
  TokenListFile(String flag, Path file) {
    this.flag = flag;
    this.file = file;
    this.isPipe = !Files.isRegularFile(file);
    Content content = read();
    if (content.problem().isPresent()) {
      throw new AccessException(content.problem().get());
    }
    content.tokens().forEach(token -> misses.put(token, 0));
    lastRead = content.tokens();
    accepted = Set.copyOf(lastRead);
  }

  Set<AccessToken> accepted() {
    return accepted;
  }

  /** Reads the file again, and returns its problem. A pipe can be read only once. */
  synchronized Optional<String> reload() {
    if (isPipe) {
      return Optional.empty();
    }
    Content content = read();
    misses.replaceAll((token, count) -> content.tokens().contains(token) ? 0 : count + 1);
    misses.values().removeIf(count -> count >= READS_UNTIL_REVOKED);
    if (content.isSecret()) {
      content.tokens().stream().filter(lastRead::contains).forEach(token -> misses.put(token, 0));
    }
    lastRead = content.tokens();
    if (!accepted.equals(misses.keySet())) {
      accepted = Set.copyOf(misses.keySet());
      LOG.info("{}: {} has changed; valid tokens: {}", flag, file, accepted.size());
    }
    return content.problem();
  }

  private Content read() {
    Set<AccessToken> tokens = new HashSet<>();
    try {
      Optional<String> problem = parse(SecretFile.read(flag, file), tokens);
      SecretFile.checkPermissions(flag, file);
      return new Content(tokens, true, problem.map(text -> flag + ": " + file + " " + text));
    } catch (AccessException e) {
      return new Content(tokens, false, Optional.of(e.getMessage()));
    }
  }

  /** Adds the tokens of all valid lines, and returns the first problem. */
  private static Optional<String> parse(String text, Set<AccessToken> tokens) {
    List<String> lines = text.lines().map(String::strip).toList();
    int invalidLine = 0;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      Optional<AccessToken> token = AccessToken.parse(line);
      if (token.isPresent()) {
        tokens.add(token.get());
      } else if (invalidLine == 0 && !line.isEmpty() && !line.startsWith("#")) {
        invalidLine = i + 1;
      }
    }
    if (invalidLine > 0) {
      return Optional.of(
          "has no valid token in line "
              + invalidLine
              + ": write one token a line, of 16 or more letters, digits and -._~+/, "
              + EXAMPLE);
    }
    return tokens.isEmpty()
        ? Optional.of("is empty: write a token to it, " + EXAMPLE)
        : Optional.empty();
  }
}
