package io.meshspan.backend.receive.ingest;

import io.meshspan.model.CappedMap;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The latest status of each exporter of Meshspan's SDK. Exporters send it in a request header:
 * {@code id=5f0c9a1e7b3d2468,pending=120,queue_full=3}. Thread-safe.
 */
public final class ExporterReports {
  static final String HEADER = "meshspan-exporter";
  static final int MAX_EXPORTERS = 1_000;

  private static final int MAX_HEADER_CHARS = 400;
  private static final Pattern SEPARATOR = Pattern.compile(", ?");
  private static final Pattern ID = Pattern.compile("id=([0-9a-f]{1,32})");
  private static final Pattern COUNT = Pattern.compile("([a-z_]{1,32})=([0-9]{1,18})");

  private final Map<String, Report> byId = CappedMap.fifo(MAX_EXPORTERS);
  private final Clock clock;

  /**
   * The state of an exporter.
   *
   * @param pending spans in its queue and its spool
   * @param lost spans since its start, by reason
   */
  public record Report(Resource sender, Instant at, long pending, Map<String, Long> lost) {}

  public ExporterReports(Clock clock) {
    this.clock = clock;
  }

  /** Records the header of a stored batch. Malformed headers and fields are ignored. */
  void add(String header, List<Span> batch) {
    String[] fields = SEPARATOR.split(header, -1);
    Matcher id = ID.matcher(fields[0]);
    if (header.length() > MAX_HEADER_CHARS || batch.isEmpty() || !id.matches()) {
      return;
    }
    Map<String, Long> counts = new TreeMap<>();
    for (String field : fields) {
      Matcher count = COUNT.matcher(field);
      if (count.matches() && !count.group(1).equals("id")) {
        counts.put(count.group(1), Long.valueOf(count.group(2)));
      }
    }
    Long pending = counts.remove("pending");
    if (pending != null) {
      put(
          id.group(1),
          new Report(batch.get(batch.size() - 1).resource(), clock.instant(), pending, counts));
    }
  }

  private synchronized void put(String id, Report report) {
    byId.remove(id);
    byId.put(id, report);
  }

  /** Oldest first. */
  public synchronized List<Report> latest() {
    return List.copyOf(byId.values());
  }
}
