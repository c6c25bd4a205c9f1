package io.meshspan.agent.evidence;

import io.meshspan.agent.evidence.profile.Profile;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a JVM runs. Its main class decides, since many servers have the jars of a known system.
 *
 * @param name the default {@code service.name}
 * @param isServer whether it is the server of a system with hooks
 * @param isTool whether it is a tool of a known system, or of the JDK
 * @param mayEmbedServer whether its class path has the server of a known system
 */
public record Program(String name, boolean isServer, boolean isTool, boolean mayEmbedServer) {
  /** As in {@code solr-9.7.0/server/start.jar}. */
  static final int MAX_FOLDERS = 2;

  private static final Pattern HOME = Pattern.compile("(?i).*/(homes?|users)/[^/]+|.*@[^/]*");

  /** The home of a service's account is named after the service. */
  private static final Pattern OF_SERVICES = Pattern.compile("/(opt|srv|usr|var)/.*");

  private static final Set<String> VAGUE_WORDS =
      Set.of(
          ("all apache app application bin boot bootstrap build cli com core daemon dist fat io jar"
                  + " java launch launcher lib libs loader main opt org run runner runtime server"
                  + " shaded standalone start starter startup target uber war")
              .split(" ", -1));

  /** {@code main} is {@link JvmLaunch#program()}. */
  public static Program of(String main, List<LibraryHooks> systems) {
    return of(main, systems, MAX_FOLDERS);
  }

  /**
   * Like {@link #of(String, List)}, but no folder names the service, since it is part of a path.
   */
  public static Program withoutFolders(String main, List<LibraryHooks> systems) {
    return of(main, systems, 0);
  }

  private static Program of(String main, List<LibraryHooks> systems, int folders) {
    for (LibraryHooks system : systems) {
      boolean isServer = system.isServer() && system.mainClasses().contains(main);
      if (isServer || system.toolPrefixes().stream().anyMatch(main::startsWith)) {
        return new Program(system.system(), isServer, !isServer, true);
      }
    }
    // A library names the service, whether it is loaded before the process is a node or after.
    String name =
        systems.stream()
            .filter(each -> !each.isServer() && find(each.markerClass()).isPresent())
            .map(LibraryHooks::system)
            .findFirst()
            .orElseGet(() -> nameOf(main, find(main).orElse(""), folders));
    boolean mayEmbedServer =
        systems.stream().anyMatch(each -> each.isServer() && find(each.markerClass()).isPresent());
    return new Program(name, false, main.startsWith("jdk."), mayEmbedServer);
  }

  /** This program with the service of the first profile that lists its main class. */
  public Optional<Program> namedBy(List<Profile> profiles, String main) {
    String mainClass = mainClassOf(main);
    return profiles.stream()
        .filter(profile -> profile.mainClasses().contains(mainClass))
        .findFirst()
        .map(profile -> new Program(profile.service(), isServer, isTool, mayEmbedServer));
  }

  /** {@code main} is a class, a module with its class, or a jar. Empty if the jar is unreadable. */
  public static String mainClassOf(String main) {
    return main.matches(".*\\.[jw]ar") ? mainOfJar(main) : main.replaceFirst(".*/", "");
  }

  private static String mainOfJar(String file) {
    try (JarFile jar = new JarFile(file, false)) {
      return jar.getManifest().getMainAttributes().getValue("Main-Class").strip();
    } catch (IOException | RuntimeException e) { // replaced since the start, or in a sandbox
      return "";
    }
  }

  private static Optional<String> find(String className) {
    String file = className.replaceFirst(".*/", "").replace('.', '/') + ".class";
    return Optional.ofNullable(ClassLoader.getSystemResource(file)).map(URL::getPath);
  }

  /** The first telling name of the jar and its folders, or of the class and its packages. */
  static String nameOf(String main, String classFile, int folders) {
    List<String> names = new ArrayList<>();
    if (main.matches(".*\\.(jar|war|java)")) {
      File file = new File(main).getAbsoluteFile();
      do {
        names.add(file.getName());
        file = file.getParentFile();
      } while (file != null && names.size() <= folders && !isHome(file));
    } else {
      for (String part : main.replaceFirst(".*/", "").split("[.$]", -1)) {
        names.add(0, part.replaceAll("([a-z])([A-Z])", "$1-$2"));
      }
      if (classFile.contains("!")) {
        names.add(0, classFile.replaceFirst("!.*", "").replaceFirst(".*/", ""));
      }
    }
    return names.stream()
        .map(Program::essence)
        .filter(n -> !n.isEmpty())
        .findFirst()
        .orElse("java");
  }

  /** A home folder is named after a person. */
  private static boolean isHome(File folder) {
    String path = folder.toPath().normalize().toString().replace('\\', '/');
    return HOME.matcher(path).matches()
        || (path.equals(System.getProperty("user.home", "").replace('\\', '/'))
            && !OF_SERVICES.matcher(path).matches());
  }

  private static String essence(String name) {
    return Stream.of(name.toLowerCase(Locale.ROOT).split("[\\W_]+", -1))
        .takeWhile(word -> !word.matches("v?\\d+"))
        .filter(word -> !word.isEmpty() && !VAGUE_WORDS.contains(word))
        .collect(Collectors.joining("-"));
  }
}
