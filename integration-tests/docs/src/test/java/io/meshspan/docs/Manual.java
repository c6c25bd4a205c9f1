package io.meshspan.docs;

import io.meshspan.cli.MeshspanProcess;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The Markdown files of the repository: docs/, the top folder and the modules' READMEs. */
final class Manual {
  static final Path REPOSITORY = MeshspanProcess.REPOSITORY;

  private static final Set<String> SKIPPED = Set.of("src", "target", "node_modules");

  private Manual() {}

  static List<Path> pages() {
    List<Path> pages = new ArrayList<>();
    addPages(REPOSITORY.toFile(), pages);
    return pages;
  }

  private static void addPages(File folder, List<Path> pages) {
    for (File file : folder.listFiles()) {
      String name = file.getName();
      if (name.endsWith(".md")) {
        pages.add(file.toPath());
      } else if (file.isDirectory() && !name.startsWith(".") && !SKIPPED.contains(name)) {
        addPages(file, pages);
      }
    }
  }
}
