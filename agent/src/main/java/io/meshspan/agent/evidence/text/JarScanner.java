package io.meshspan.agent.evidence.text;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Indexes the classes and resource bundles of jars and class directories, in slices of time. */
final class JarScanner {
  private static final long SLICE_NANOS = 300_000_000;
  private static final int PAUSE_FACTOR = 10;
  private static final int MAX_ROOTS = 256;
  private static final int MAX_FILES = 40_000;
  private static final int MAX_DIRECTORY_FILES = 5000;

  /** Other properties files are configuration, which may hold passwords. */
  private static final Pattern BUNDLE =
      Pattern.compile("(?i)(?:messages?|strings|errors|bundle|resources)(?:_en)?\\.properties$");

  private final Deque<Path> pending = new ArrayDeque<>();
  private final Map<Path, Integer> positions = new HashMap<>();
  private final ProgramIndex index;
  private final LongSupplier nanoClock;
  private long deadline;
  private long pausedAt;
  private int files;

  /** Any thread may set it. It also ends a slice that has begun. */
  volatile boolean isSuspended;

  JarScanner(ProgramIndex index, LongSupplier nanoClock) {
    this.index = index;
    this.nanoClock = nanoClock;
    pausedAt = nanoClock.getAsLong();
    deadline = pausedAt + SLICE_NANOS;
  }

  /** Queues the jar or directory that has a class. */
  void add(String classFile, String className) {
    String url = classFile.replace(className + ".class", "");
    if (url.startsWith("file:") || url.startsWith("jar:file:")) {
      queue(Path.of(URI.create(url.replaceAll("^jar:|!/.*", "").replace(" ", "%20"))));
    }
  }

  /** Queues the class path's jars whose names begin with the same word as that of a known jar. */
  void addSiblings() {
    Set<String> products =
        positions.keySet().stream().map(it -> product(it.toFile())).collect(Collectors.toSet());
    Arrays.stream(System.getProperty("java.class.path", "").split(File.pathSeparator))
        .map(File::new)
        .filter(it -> it.getName().endsWith(".jar") && products.contains(product(it)))
        .forEach(it -> queue(it.toPath().toAbsolutePath().normalize()));
  }

  private static String product(File jar) {
    return jar.getName().replace('_', '-').split("-", 2)[0];
  }

  private void queue(Path root) {
    if (positions.size() < MAX_ROOTS && positions.putIfAbsent(root, 0) == null) {
      pending.add(root);
    }
  }

  /** Continues the scan, for up to a tenth of the time. Returns whether it read anything. */
  boolean scan() {
    long now = nanoClock.getAsLong();
    deadline = now + Math.min(SLICE_NANOS, deadline - pausedAt + (now - pausedAt) / PAUSE_FACTOR);
    int before = files;
    for (int left = pending.size(); left > 0 && hasBudget(); left--) {
      Path root = pending.remove();
      try {
        if (!scanRoot(root)) {
          pending.addFirst(root);
        }
      } catch (IOException | RuntimeException e) {
        pending.add(root); // it may be readable later
      }
    }
    pausedAt = nanoClock.getAsLong();
    return files > before;
  }

  private boolean hasBudget() {
    return !isSuspended && files < MAX_FILES && nanoClock.getAsLong() - deadline < 0;
  }

  private boolean scanRoot(Path root) throws IOException {
    if (Files.isDirectory(root)) {
      try (Stream<Path> paths = Files.walk(root)) {
        return read(
            root,
            paths.limit(MAX_DIRECTORY_FILES).map(Path::toString),
            name -> Files.newInputStream(Path.of(name)));
      }
    }
    try (ZipFile jar = new ZipFile(root.toFile())) {
      return read(
          root,
          jar.stream().map(ZipEntry::getName),
          name -> jar.getInputStream(jar.getEntry(name)));
    }
  }

  /** Reads error codes and bundles first. */
  private boolean read(Path root, Stream<String> names, Opener opener) throws IOException {
    var rest =
        names
            .sorted(Comparator.comparing(it -> !it.contains("Error") && it.endsWith(".class")))
            .skip(positions.get(root))
            .iterator();
    while (rest.hasNext() && hasBudget()) {
      String name = rest.next();
      positions.merge(root, 1, Integer::sum);
      files++;
      if (name.endsWith(".class")) {
        try (InputStream in = opener.open(name)) {
          index.add(ClassConstants.read(in));
        }
      } else if (BUNDLE.matcher(name).find()) {
        try (InputStream in = opener.open(name)) {
          Properties bundle = new Properties();
          bundle.load(in);
          bundle.values().forEach(it -> index.addPhrases(it.toString()));
        }
      }
    }
    return !rest.hasNext();
  }

  private interface Opener {
    InputStream open(String name) throws IOException;
  }
}
