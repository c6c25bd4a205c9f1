package io.meshspan.agent.evidence.resource;

import io.meshspan.agent.evidence.EvidenceReport;
import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.agent.evidence.thread.BusiestThread;
import io.meshspan.api.runtime.ShortageScope;
import io.meshspan.api.runtime.ShortageSign;
import io.meshspan.api.runtime.ShortageSpan;
import java.util.function.DoubleSupplier;
import java.util.function.UnaryOperator;

/** The past of one probe, and whether it shows a shortage. Times are in seconds. */
final class ProbeHistory {
  private static final double NEARLY_ALL = 0.9;
  private static final double MANYFOLD = 5;
  private static final double HORIZON = 3600;
  private static final double NEW_FOR = 120;

  /** After this many seconds, a shortage is an alert by default. */
  private static final double LASTING = 25;

  /** A full heap that is in use is collected much more often. */
  private static final double STALE_AFTER = 120;

  /** A pause within a reading leaves its time unknown, and with it the rate. */
  private static final double MAX_READ_TIME = 1;

  final Probe probe;
  double value = Double.NaN;
  double limit;
  double total = Double.NaN;
  int period = 5;

  private final Growth growth = new Growth();
  private BusiestThread busiest;
  private double mean = Double.NaN;
  private double usual = Double.NaN;
  private double timeLeft;
  private double readAt;
  private double freshAt;
  private double since;
  private long readings;
  private boolean isShort;

  ProbeHistory(Probe probe) {
    this.probe = probe;
  }

  /** Takes a reading, and returns whether the resource is short. */
  boolean read(DoubleSupplier clock) {
    double now = clock.getAsDouble();
    if (!probe.isFresh().getAsBoolean()) {
      return skip(now);
    }
    freshAt = now;
    boolean isLevel = probe.sign() == ShortageSign.USE && !probe.isWork();
    double amount = probe.amount().getAsDouble();
    if (!isLevel && clock.getAsDouble() - now > MAX_READ_TIME) {
      return false; // the next reading covers both intervals
    }
    value = isLevel ? amount : (amount - total) / (now - readAt);
    value = probe.sign() == ShortageSign.WAITING ? Math.min(1, value) : value;
    limit = value >= 0 ? probe.limit().getAsDouble() : Double.NaN;
    double rise = isLevel && value >= 0 ? growth.add(value, now) : 0;
    if (!isShort) {
      busiest = new BusiestThread();
      since = rise > 0 ? growth.since() : isLevel ? now : readAt;
      usual = rise > 0 ? usual : mean;
    }
    timeLeft = rise > 0 && limit > 0 ? Math.max(0, limit - value) / rise : Double.POSITIVE_INFINITY;
    boolean hasRisen = value > MANYFOLD * usual && now - since < HORIZON;
    boolean leaks = hasRisen && rise > 0 && probe.floor() <= 0.5; // memory grows by design
    boolean runsOut = timeLeft < HORIZON && value >= probe.floor() * limit;
    boolean isHigh = !isLevel && value >= probe.floor() && (hasRisen || !probe.isWork());
    isShort = leaks || runsOut || isHigh || (limit > 0 && value >= NEARLY_ALL * limit);
    if (value >= 0) {
      // The work of a start is forgotten quickly.
      boolean isSettling = ++readings < 20 && probe.isWork() && value < mean;
      double weight = isSettling ? 0.7 : Math.max(0.01, 1.0 / readings);
      mean = readings == 1 ? value : mean + weight * (value - mean);
    }
    total = amount;
    readAt = now;
    boolean isUrgent = isOwn() && (isShort || (amount >= 0 && Double.isNaN(value)));
    boolean isNear = isShort || (isLevel && limit > 0 && value > 0.5 * probe.floor() * limit);
    period = Math.min(isUrgent ? 10 : 60, probe.period() / (isNear ? 2 : 1));
    period = isLevel ? period : Math.max(10, period); // a shorter interval may miss a burst
    return isShort;
  }

  /**
   * Without a collection, a full heap may be garbage. Such time does not count toward a lasting
   * shortage, and one that has lasted is reported only for a while.
   */
  private boolean skip(double now) {
    boolean hasLasted = readAt - since >= LASTING;
    since += hasLasted ? 0 : now - readAt;
    readAt = now;
    isShort &= now - freshAt < STALE_AFTER;
    return isShort && hasLasted;
  }

  /** Waiting for a processor is the doing of the host, and looking closer would add to it. */
  private boolean isOwn() {
    return probe.scope() != ShortageScope.HOST
        && (probe.isWork() || !probe.resource().equals("processors"));
  }

  boolean isAlarmed() {
    return isShort && isOwn() && readAt - since < NEW_FOR && !(usual > 0.8 * value);
  }

  EvidenceReport toReport(TextFilter filter) {
    boolean isOfWork = probe.isWork() || (probe.sign() == ShortageSign.WAITING && isOwn());
    UnaryOperator<ShortageSpan> user = isOfWork ? busiest.find(probe.resource(), filter) : it -> it;
    // The span may start later, and on another thread.
    double amount = value;
    double before = usual;
    double most = limit;
    double left = timeLeft;
    double age = readAt - since;
    return spans -> {
      ShortageSpan span = spans.shortage(probe.resource(), probe.sign());
      span = before >= 0 ? span.usual(before) : span;
      span = most > 0 ? span.limit((long) most) : span;
      span = left < HORIZON ? span.timeLeft(left) : span;
      return user.apply(span.scope(probe.scope()).value(amount).age(age));
    };
  }
}
