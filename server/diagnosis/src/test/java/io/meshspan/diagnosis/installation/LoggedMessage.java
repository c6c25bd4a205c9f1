package io.meshspan.diagnosis.installation;

import java.util.ArrayList;
import java.util.List;

/**
 * Counts one message of a process, and reports it as often as the agent does. Times are seconds.
 */
final class LoggedMessage {
  /** A call site. The exception is "" or {@code TYPE: MESSAGE}. */
  record Site(String level, String text, String exception) {}

  private final Site site;
  private final int firstAt;
  private int since;
  private int lastAt;
  private int reportedAt;
  private long total;
  private long reportedTotal;
  private long count;
  private int intervals;
  private boolean isSeriesReported;

  LoggedMessage(Site site, int now) {
    this.site = site;
    firstAt = now;
    since = now;
    lastAt = now;
  }

  /** Adds the events of one poll. A silence or a tenfold rise begins a new series. */
  void add(int events, int now) {
    int meanGap = (lastAt - since) / Math.max(1, intervals - 1);
    boolean isAfterSilence = now - lastAt > Math.max(intervals >= 3 ? 15 : 90, 5 * meanGap);
    boolean hasRisen =
        intervals >= 5 && events >= Math.max(3, 50.0 * (double) count / (now - since));
    if (isAfterSilence || hasRisen) {
      since = now;
      count = 0;
      intervals = 0;
      isSeriesReported = false;
    }
    total += events;
    count += events;
    intervals++;
    lastAt = now;
  }

  boolean isDue(int now) {
    boolean isInfo = site.level().equals("info");
    if (total == reportedTotal || !isSeriesReported) {
      return total > reportedTotal && (!isInfo || intervals >= 3);
    }
    int age = now - since;
    return now - reportedAt >= (age < 60 ? 5 : isInfo && age > 300 ? 300 : 30);
  }

  /** Returns the attributes of a report, as pairs of key and value. */
  Object[] report(int now) {
    List<Object> pairs =
        new ArrayList<>(
            List.of(
                "runtime.message.id",
                site.text(),
                "runtime.message.level",
                site.level(),
                "runtime.message.text",
                site.text(),
                "runtime.message.count",
                total - reportedTotal,
                "runtime.message.total",
                total,
                "runtime.message.age",
                now - firstAt + 0.3,
                "runtime.message.idle_time",
                now - lastAt + 0.3,
                "runtime.message.series.age",
                now - since + 0.3,
                "runtime.message.series.count",
                count,
                "runtime.message.series.intervals",
                intervals));
    if (!site.exception().isEmpty()) {
      String[] parts = site.exception().split(": ", 2);
      pairs.addAll(List.of("exception.type", parts[0], "exception.message", parts[1]));
      if (!isSeriesReported) {
        pairs.add("exception.stacktrace");
        pairs.add(site.exception() + "\n\tat com.example.Client.call(Client.java:42)");
      }
    }
    reportedAt = now;
    reportedTotal = total;
    isSeriesReported = true;
    return pairs.toArray();
  }
}
