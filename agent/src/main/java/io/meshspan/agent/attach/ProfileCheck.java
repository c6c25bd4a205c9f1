package io.meshspan.agent.attach;

import io.meshspan.agent.evidence.hook.HookCheck;
import io.meshspan.agent.evidence.profile.HookSpec;
import io.meshspan.agent.evidence.profile.Profile;
import io.meshspan.agent.evidence.profile.Profiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads profiles as the agent does, tries their hooks on a class path, and prints mistakes. */
final class ProfileCheck {
  private static final String CLASS_PATH = "--class-path";

  private ProfileCheck() {}

  /** Takes files, and perhaps a class path among them. Returns the exit code. */
  static int run(List<String> arguments) {
    List<String> files = new ArrayList<>(arguments);
    int option = files.indexOf(CLASS_PATH);
    if (option < 0) {
      return check(files, Optional.empty());
    } else if (option == files.size() - 1 || files.size() < 3) {
      System.err.println("meshspan: write check-profile " + CLASS_PATH + " PATH FILE...");
      return 2;
    }
    files.remove(option);
    String classPath = files.remove(option);
    try (var library = new URLClassLoader(urls(classPath), ClassLoader.getPlatformClassLoader())) {
      return check(files, Optional.of(library));
    } catch (IOException | UncheckedIOException | InvalidPathException e) {
      System.err.println("meshspan: cannot read the class path (" + e + "); check " + CLASS_PATH);
      return 1;
    }
  }

  /** A folder stands for its classes, and for all jars below it. */
  private static URL[] urls(String classPath) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, 0)) {
      Path root = Path.of(entry.replaceFirst("\\*$", ""));
      try (Stream<Path> all = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
        for (Path each : all.sorted().toList()) {
          if (each.equals(root) || each.toString().endsWith(".jar")) {
            urls.add(each.toUri().toURL());
          }
        }
      }
    }
    return urls.toArray(new URL[0]);
  }

  private static int check(List<String> files, Optional<ClassLoader> library) {
    int status = 0;
    for (String file : files) {
      List<String> mistakes = new ArrayList<>();
      Optional<Profile> profile = Profiles.read(file, mistakes::add);
      List<HookSpec> hooks = profile.map(Profile::hooks).orElse(List.of());
      for (HookSpec hook : hooks) {
        library.ifPresent(it -> new HookCheck(hook, it, mistakes::add, System.out::println).run());
      }
      if (mistakes.isEmpty()) {
        boolean isTried = hooks.isEmpty() || library.isPresent();
        String rest = isTried ? "" : "; to try the paths, add " + CLASS_PATH;
        System.out.println(file + ": ok, " + summary(profile.orElseThrow()) + rest);
      } else {
        mistakes.forEach(System.err::println);
        status = 1;
      }
    }
    return status;
  }

  private static String summary(Profile profile) {
    int hooks = profile.hooks().size();
    int counters = profile.counters().size();
    List<String> parts =
        List.of(
            profile.service().isEmpty() ? "" : "service " + profile.service(),
            counters == 0 && hooks > 0 ? "" : counters + (counters == 1 ? " counter" : " counters"),
            hooks == 0 ? "" : hooks + (hooks == 1 ? " hook" : " hooks"));
    return String.join(", ", parts.stream().filter(part -> !part.isEmpty()).toList());
  }
}
