package io.meshspan.diagnosis.explain.requests;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.detect.requests.faults.ServiceFault;
import io.meshspan.diagnosis.detect.requests.graph.GraphComponent;
import io.meshspan.diagnosis.detect.requests.measure.ScoredRequest;
import io.meshspan.diagnosis.report.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The operation or statement that has gained most of a resource's time.
 *
 * @param share its share of the resource's busy time
 * @param usualTime the usual length of a use, in nanoseconds; 0 if unknown
 * @param slowedAlike how many holders there are, if all have slowed about as much; else 0
 */
record Suspect(
    Use.Holder holder,
    List<Use> uses,
    double share,
    RequestLog.Load load,
    Optional<RequestLog.Load> before,
    long usualTime,
    int slowedAlike) {
  /** A rate or a duration has changed if it has grown by this factor, as for a slow request. */
  private static final double CHANGE = 2;

  /** Chance rarely moves a count by this many standard deviations. */
  private static final double DEVIATIONS = 3;

  /** Its victims can take most of the time of a resource that a few heavy calls overload. */
  private static final double MIN_FLOOD_SHARE = 0.1;

  /** The least time over which a rate is measured, in seconds. */
  private static final double MIN_SECONDS = 5;

  /** A statement is slow by itself if it takes this many times as long as another. */
  private static final double STANDS_OUT = 5;

  /** Ranks the uses since a fault began. Extra load comes before what it has slowed down. */
  static Optional<Suspect> among(List<Use> all, ServiceFault fault, RequestLog log) {
    long from = Math.max(fault.start(), log.completeSince(fault));
    List<Use> uses = all.stream().filter(each -> each.end() > from).toList();
    double busy = uses.stream().mapToDouble(Use::busy).sum();
    List<Suspect> ranked =
        uses.stream()
            .collect(Collectors.groupingBy(Use::holder, LinkedHashMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(each -> of(each, busy, from, log))
            .sorted(Comparator.comparingDouble(each -> -each.gain()))
            .toList();
    // A surge of quick calls does not explain one statement that is much slower.
    return ranked.stream()
        .filter(each -> each.isFlood() && each.share >= MIN_FLOOD_SHARE)
        .filter(each -> CHANGE * each.time() >= ranked.get(0).time() || !ranked.get(0).isSlowed())
        .findFirst()
        .or(() -> ranked.stream().findFirst().map(first -> first.comparedWith(ranked)))
        .filter(each -> busy > 0);
  }

  private Suspect comparedWith(List<Suspect> all) {
    boolean areAlike =
        all.stream().allMatch(each -> each.isSlowed() && STANDS_OUT * each.time() > time());
    return new Suspect(holder, uses, share, load, before, usualTime, areAlike ? all.size() : 0);
  }

  private static Suspect of(List<Use> uses, double allBusy, long from, RequestLog log) {
    Use last = Collections.max(uses, Comparator.comparingLong(Use::end));
    double seconds = Math.max(MIN_SECONDS, (double) (last.end() - from) / SECOND);
    double busy = uses.stream().mapToDouble(Use::busy).sum();
    double count = uses.stream().mapToDouble(each -> each.request().weight()).sum();
    Optional<RequestLog.Load> before = log.baseline(last.holder());
    // The median ignores the warm-up, but jobs have none.
    long usualTime =
        last.usual() != null && last.usual().isKnown()
            ? last.usual().median()
            : before.map(each -> (long) (SECOND * each.busy() / each.rate())).orElse(0L);
    RequestLog.Load load = new RequestLog.Load(count / seconds, busy / seconds);
    return new Suspect(last.holder(), uses, busy / allBusy, load, before, usualTime, 0);
  }

  private double gain() {
    return share
        * (1 - before.map(RequestLog.Load::busy).orElse(0.0) / Math.max(1e-9, load.busy()));
  }

  /** The mean length of a use, in nanoseconds. */
  long time() {
    return (long) (SECOND * load.busy() / load.rate());
  }

  boolean isFlood() {
    double usual = before.map(RequestLog.Load::rate).orElse(Double.MAX_VALUE);
    double expected = uses.size() * usual / load.rate();
    return load.rate() >= CHANGE * usual
        && uses.size() - expected >= DEVIATIONS * Math.sqrt(Math.max(1, expected));
  }

  /** A skewed duration has a mean far above its median, so the mean must have grown too. */
  boolean isSlowed() {
    double usualMean = before.map(each -> SECOND * each.busy() / each.rate()).orElse(0.0);
    return usualTime > 0 && time() >= CHANGE * Math.max((double) usualTime, usualMean);
  }

  /**
   * Whether it is too much slower for its extra calls to be the reason. They are then retries, or
   * chance. Overload turns a rate into a delay steeply, so this compares with the rate's cube.
   */
  boolean isMainlySlowed() {
    double growth = load.rate() / before.map(RequestLog.Load::rate).orElse(load.rate());
    return isSlowed() && (double) time() / (double) usualTime > Math.pow(growth, 3);
  }

  /** The callee in which an operation spends most of its time, if it does so in one. */
  Optional<GraphComponent> waitsFor() {
    Map<GraphComponent, Long> times = new LinkedHashMap<>();
    long all = 0;
    for (Use use : holder.callee() == null ? uses : List.<Use>of()) {
      all += use.end() - use.start();
      for (ScoredRequest.Call call : use.request().calls()) {
        long time = Math.min(call.end(), use.end()) - Math.max(call.start(), use.start());
        times.merge(call.callee(), Math.max(0, time), Long::sum);
      }
    }
    long half = all / 2;
    return times.keySet().stream().filter(each -> times.get(each) > half).findFirst();
  }

  /** For example "slowed from 1 ms to 9.0 s". */
  Statement change() {
    Duration time = Duration.ofNanos(time());
    Statement slowed = Cause.SLOWED.with(Duration.ofNanos(usualTime), time);
    if (!isFlood()) {
      return isSlowed() ? slowed : Cause.TAKES.with(time, rate(load.rate()));
    }
    double usual = before.orElseThrow().rate();
    if (usual == 0) {
      return Cause.IS_NEW.with(time, rate(load.rate()));
    }
    Statement rose = Cause.ROSE.with(rate(usual), rate(load.rate()));
    return isMainlySlowed() ? slowed : isSlowed() ? Cause.BOTH.with(rose, slowed) : rose;
  }

  private static String rate(double perSecond) {
    return perSecond < 0.1
        ? "less than 0.1/s"
        : String.format(Locale.ROOT, perSecond < 10 ? "%.1f/s" : "%,.0f/s", perSecond);
  }
}
