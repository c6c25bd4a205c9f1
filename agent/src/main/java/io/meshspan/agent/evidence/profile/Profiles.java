package io.meshspan.agent.evidence.profile;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.log.text.NotTextException;
import io.meshspan.log.text.TextFile;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Loads the profiles. This parses YAML, so only the agent's own threads may call it. */
public final class Profiles {
  public static final String SETTING = "meshspan.evidence.profile";
  private static final int MAX_BYTES = 1_000_000;

  private Profiles() {}

  /** The profiles in these comma-separated files, then the built-in ones. */
  public static List<Profile> load(String files, Consumer<String> warnings) {
    return load(files, warnings, text -> true);
  }

  /**
   * Like {@link #load(String, Consumer)}, but parses only the built-in profiles that mention a
   * class.
   */
  public static List<Profile> loadFor(String mainClass, String files, Consumer<String> warnings) {
    return load(files, warnings, text -> text.contains(mainClass));
  }

  private static List<Profile> load(
      String files, Consumer<String> warnings, Predicate<String> isWanted) {
    List<Profile> profiles = new ArrayList<>();
    for (String name : files.isBlank() ? new String[0] : files.split(",", 0)) {
      read(name.strip(), warnings).ifPresent(profiles::add);
    }
    try {
      for (String name : resource("index").lines().toList()) {
        String text = resource(name);
        if (isWanted.test(text)) {
          new ProfileReader(name, warnings).read(text, true).ifPresent(profiles::add);
        }
      }
    } catch (IOException e) {
      warnings.accept("Cannot read the built-in profiles (" + e + "). Check the agent's jar.");
    }
    return profiles;
  }

  /**
   * The hooks in these comma-separated files. The start may call it, since it parses only a file
   * that has some.
   */
  public static List<HookSpec> hooksIn(String files, Consumer<String> warnings) {
    List<HookSpec> hooks = new ArrayList<>();
    for (String name : files.split(",", 0)) {
      read(name.strip(), warnings, text -> text.contains("hooks"))
          .ifPresent(profile -> hooks.addAll(profile.hooks()));
    }
    return hooks;
  }

  /**
   * The lines of the systems' {@code observed.txt}. It parses no YAML, so the start may call it.
   */
  public static List<String> observedMethods() {
    return lines("observed");
  }

  /** A line {@code CLASS SPAN after|around METHOD...} for each built-in hook, also without YAML. */
  public static List<String> hookedMethods() {
    return lines("hooks");
  }

  private static List<String> lines(String name) {
    try {
      return List.of(resource(name).split("\n", 0));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The profile in a user's file, without the entries that have a mistake. */
  public static Optional<Profile> read(String name, Consumer<String> warnings) {
    return read(name, warnings, text -> true);
  }

  private static Optional<Profile> read(
      String name, Consumer<String> warnings, Predicate<String> isWanted) {
    File file = new File(name);
    try {
      if (!file.isFile() || file.length() > MAX_BYTES) { // a pipe would block
        throw new IOException(file.getAbsolutePath() + " is not a file of at most 1 MB");
      }
      return Optional.of(TextFile.readSettings(file.toPath()))
          .filter(isWanted)
          .flatMap(text -> new ProfileReader(name, warnings).read(text, false));
    } catch (NotTextException e) {
      warnings.accept("%s: %s. The profile is ignored.".formatted(name, e.getMessage()));
    } catch (IOException | SecurityException | InvalidPathException e) {
      warnings.accept(
          "Cannot read the profile %s (%s). Check its path (%s).".formatted(name, e, SETTING));
    }
    return Optional.empty();
  }

  private static String resource(String name) throws IOException {
    try (InputStream file = Profiles.class.getResourceAsStream(name)) {
      if (file == null) {
        throw new IOException(name + " is missing");
      }
      return new String(file.readAllBytes(), UTF_8);
    }
  }
}
