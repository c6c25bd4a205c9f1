package io.meshspan.codegen;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares files in the repository with the generator's current output. */
public final class ExpectedFiles {
  private final Path folder;
  private final String updateProperty;
  private final Set<String> byHand;

  /**
   * Files of a folder.
   *
   * @param byHand names of files in it that are not generated
   */
  public ExpectedFiles(Path folder, String updateProperty, String... byHand) {
    this.folder = folder;
    this.updateProperty = updateProperty;
    this.byHand = Set.of(byHand);
  }

  /** Compares the files or, if the property is set, updates them. */
  public void match(List<GeneratedFile> generated) throws IOException {
    if (Boolean.getBoolean(updateProperty)) {
      Files.createDirectories(folder);
      // Some of the other files are generated elsewhere, and would be deleted as stale.
      List<GeneratedFile> all = new ArrayList<>(generated);
      for (String name : byHand) {
        all.add(new GeneratedFile(name, Files.readString(folder.resolve(name))));
      }
      OutputFolder.replace(folder, all);
    }
    TreeMap<String, String> expected = new TreeMap<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = folder.relativize(file).toString().replace('\\', '/');
        expected.put(name, Files.readString(file));
      }
    }
    TreeMap<String, String> actual =
        generated.stream()
            .collect(
                Collectors.toMap(
                    GeneratedFile::path, GeneratedFile::text, (a, b) -> a, TreeMap::new));
    String update =
        "update with: ./mvnw -pl conventions/codegen -am test -D" + updateProperty + "=true";
    assertThat(expected.keySet()).as("hand-written pages").containsAll(byHand);
    expected.keySet().removeAll(byHand);
    assertThat(expected.keySet()).as(update).isEqualTo(actual.keySet());
    actual.forEach(
        (name, text) -> assertThat(expected.get(name)).as("%s; %s", name, update).isEqualTo(text));
  }
}
