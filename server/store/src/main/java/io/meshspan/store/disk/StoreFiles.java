package io.meshspan.store.disk;

import io.meshspan.log.Fsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The layout of a store's directory, as the package documentation specifies it. */
final class StoreFiles {
  private static final String LOG = ".log";
  private static final String SEGMENT = ".segment";
  private static final String RECORDS = ".records";
  private static final String UNFINISHED = ".tmp";
  private static final DateTimeFormatter HOUR =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH", Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private final Path directory;

  StoreFiles(Path directory) {
    this.directory = directory;
  }

  Path log(long number) {
    return directory.resolve(name(number) + LOG);
  }

  /** The numbers of all logs, ascending. */
  List<Long> logs() throws IOException {
    return numbers(directory, LOG);
  }

  long logBytes() throws IOException {
    return logs().stream().mapToLong(log -> log(log).toFile().length()).sum();
  }

  /** The directory for segments of spans that arrive now. */
  Path hour(Instant now) {
    return directory.resolve(HOUR.format(LocalDateTime.ofInstant(now, ZoneOffset.UTC)));
  }

  /** The path of a new segment; creates its directory. */
  Path newSegment(Path hour, long number, boolean ofRecords) throws IOException {
    if (!Files.isDirectory(hour)) {
      Files.createDirectories(hour);
      syncNames();
    }
    return hour.resolve(name(number) + (ofRecords ? RECORDS : SEGMENT));
  }

  /** Whether a segment has log records instead of spans. */
  static boolean isOfRecords(Path segment) {
    return segment.toString().endsWith(RECORDS);
  }

  /** All segments, by hour and number. */
  List<Path> segments() throws IOException {
    return inHours().stream()
        .filter(file -> file.toString().endsWith(SEGMENT) || isOfRecords(file))
        .toList();
  }

  /** The end of the hour in which the spans of a segment arrived. */
  static Instant endOfHour(Path segment) {
    String hour = String.valueOf(segment.getParent().getFileName());
    return LocalDateTime.parse(hour, HOUR).toInstant(ZoneOffset.UTC).plusSeconds(3_600);
  }

  private List<Path> hours() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(StoreFiles::isHour).sorted().toList();
    }
  }

  private static boolean isHour(Path file) {
    try {
      HOUR.parse(String.valueOf(file.getFileName()));
      return Files.isDirectory(file);
    } catch (DateTimeParseException e) {
      return false;
    }
  }

  /** The path of a segment while it is written. */
  static Path unfinished(Path segment) {
    return withSuffix(segment, UNFINISHED);
  }

  /** The file with the same directory and number, and this suffix. */
  static Path withSuffix(Path file, String suffix) {
    return file.resolveSibling(String.valueOf(file.getFileName()).substring(0, 20) + suffix);
  }

  /** The numbered files in the directories of hours, without those that are marked as deleted. */
  List<Path> inHours() throws IOException {
    List<Path> all = new ArrayList<>();
    for (Path hour : hours()) {
      Set<String> names = names(hour);
      names.stream()
          .filter(name -> !names.contains(name + PendingDeletes.MARKER))
          .sorted()
          .forEach(name -> all.add(hour.resolve(name)));
    }
    return all;
  }

  /** Renames a finished segment to its final name and syncs the directory. */
  static void publish(Path segment) throws IOException {
    Files.move(unfinished(segment), segment, StandardCopyOption.ATOMIC_MOVE);
    Fsync.directory(segment.getParent());
  }

  /** Files that an earlier process did not finish or could not delete. */
  List<Path> leftovers() throws IOException {
    List<Path> all = new ArrayList<>();
    for (Path each : directories()) {
      for (String name : names(each)) {
        if (name.endsWith(PendingDeletes.MARKER)) {
          all.add(each.resolve(PendingDeletes.marked(name)));
        } else if (name.endsWith(UNFINISHED)) {
          all.add(each.resolve(name));
        }
      }
    }
    return all;
  }

  /** The highest number of any file, including files that could not be deleted yet. */
  long lastNumber() throws IOException {
    long last = 0;
    for (Path each : directories()) {
      for (String name : names(each)) {
        last = Math.max(last, number(each.resolve(name)));
      }
    }
    return last;
  }

  private List<Path> directories() throws IOException {
    List<Path> all = new ArrayList<>(hours());
    all.add(directory);
    return all;
  }

  /** Syncs the store's directory, so that new files survive a power failure. */
  void syncNames() throws IOException {
    Fsync.directory(directory);
  }

  private static String name(long number) {
    return String.format(Locale.ROOT, "%020d", number);
  }

  static long number(Path file) {
    return Long.parseLong(String.valueOf(file.getFileName()).substring(0, 20));
  }

  /** The numbers of one type of file, without those that are marked as deleted. */
  private static List<Long> numbers(Path directory, String suffix) throws IOException {
    Set<String> names = names(directory);
    return names.stream()
        .filter(name -> name.endsWith(suffix) && !names.contains(name + PendingDeletes.MARKER))
        .map(name -> number(Path.of(name)))
        .sorted()
        .toList();
  }

  /** The names of numbered files and of their markers. */
  private static Set<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.matches("\\d{20}\\.[a-z]+(\\.deleted)?"))
          .collect(Collectors.toSet());
    }
  }
}
