package io.meshspan.agent.evidence.setting;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the versions of a program's libraries from the names of their jars. */
final class LibraryVersions {
  private static final Pattern JAR =
      Pattern.compile("([a-zA-Z][\\w.-]{0,60}?)-(\\d+\\.\\d[\\w.+-]{0,30})\\.jar");

  private static final int MAX_LIBRARIES = 500;

  private LibraryVersions() {}

  /**
   * Returns the versions by name. Of two jars with one name, the first counts, as for its classes.
   *
   * @param paths the class path and the module path
   * @param program if it is a jar, those within it and in its manifest count too
   */
  static Map<String, String> of(String paths, String program) {
    List<String> files = new ArrayList<>(List.of(paths.split(File.pathSeparator, -1)));
    if (program.matches(".*\\.[jw]ar")) {
      try (JarFile jar = new JarFile(program, false)) {
        String listed = jar.getManifest().getMainAttributes().getValue("Class-Path");
        files.addAll(List.of(Objects.toString(listed, "").split(" +", -1)));
        jar.stream().map(it -> it.getName()).filter(it -> it.endsWith(".jar")).forEach(files::add);
      } catch (IOException | RuntimeException e) {
        // It was replaced since the start, or is in a sandbox.
      }
    }
    Map<String, String> versions = new TreeMap<>();
    for (String file : files) {
      Matcher name = JAR.matcher(new File(file).getName());
      if (name.matches() && versions.size() < MAX_LIBRARIES) {
        versions.putIfAbsent(name.group(1), name.group(2));
      }
    }
    return versions;
  }
}
