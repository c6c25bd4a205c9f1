package io.meshspan.query.changes;

import io.meshspan.model.consumers.SpanFields;
import io.meshspan.model.names.AttributeNames;
import io.meshspan.model.runtime.Amounts;
import io.meshspan.model.runtime.CodeNames;
import io.meshspan.query.changes.Change.Chart;
import io.meshspan.store.model.AttributeValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The values of one attribute in a node's spans, oldest first, and how they leave the baseline. */
final class AttributeSeries {
  /** Fewer spans do not show what is steady. */
  private static final int MIN_BASELINE = 3;

  /** A text of an operation is a state only if this many spans in a row had it. */
  private static final int MIN_CONSTANT = 20;

  /** A state has changed at most this often in the baseline, such as at the start. */
  private static final int MAX_TRANSITIONS = 3;

  /** A measure, or its growth, must differ from its baseline by this factor. */
  private static final int FACTOR = 3;

  /** Free space is steady, so a smaller fall is a change. */
  private static final double SPACE_FACTOR = 1.25;

  /** A measure must stay high for this many spans, or it is an outlier. */
  private static final int MIN_RUN = 3;

  /** A shorter time is noise, whatever its ratio. */
  private static final double MIN_SECONDS = 0.1;

  /** A shorter time without growth can be an idle moment. */
  private static final long MIN_STALL = 10 * Window.SECOND;

  /** A consumer that commits every five seconds is behind by a few fetches, in records. */
  private static final double MIN_LAG = 200;

  private static final int MAX_PARTITIONS = 3;
  private static final int MAX_MEMBERS = 4;
  private static final Pattern POSITION =
      Pattern.compile("[._]((committed|end|index|height)$|offset\\.)");

  /**
   * A change of the attribute.
   *
   * @param key equal for the same change on other nodes
   * @param first the index of the first span that differs
   * @param last that of the last one
   */
  record Shifted(String key, String text, int first, int last, Supplier<Chart> chart) {}

  private final Declarations.Key key;
  private final long[] times;
  private final List<SpanFields> spans;
  private final AttributeValue[] values;
  private final Window window;

  /** The indexes of the baseline's spans, and that of the range's first. */
  private final int[] baseline;

  private final int start;

  AttributeSeries(Declarations.Key key, long[] times, List<SpanFields> spans, Window window) {
    this.key = key;
    this.times = times;
    this.spans = spans;
    this.window = window;
    values = spans.stream().map(it -> it.get(key.name())).toArray(AttributeValue[]::new);
    start = (int) Arrays.stream(times).filter(each -> each < window.start).count();
    baseline = IntStream.range(0, start).filter(i -> window.isBaseline(times[i])).toArray();
  }

  /** Only a status has a state that is expected to last, or to grow steadily. */
  Optional<Shifted> shift(boolean isStatus) {
    if (baseline.length < (isStatus || key.isNumber() ? MIN_BASELINE : MIN_CONSTANT)
        || start == times.length
        || Arrays.stream(values).allMatch(it -> Objects.equals(it, values[0]))) {
      return Optional.empty();
    } else if (!key.isNumber()) {
      return state(isStatus ? MAX_TRANSITIONS : 0);
    }
    double[] numbers = new double[times.length];
    Arrays.setAll(numbers, i -> Declarations.numberOf(values[i]));
    long rises = IntStream.range(1, times.length).filter(i -> numbers[i] > numbers[i - 1]).count();
    long earlyRises = countInBaseline(i -> numbers[i] > numbers[i - 1]);
    long earlyFalls = countInBaseline(i -> numbers[i] < numbers[i - 1]);
    boolean isPosition = POSITION.matcher(key.name()).find();
    boolean isCount = key.type().equals("int") && key.unit().startsWith("{");
    boolean alwaysRises =
        earlyFalls == 0
            && earlyRises > (isStatus ? MAX_TRANSITIONS : 0)
            && (2 * rises > times.length
                || (!isStatus
                    && IntStream.range(1, times.length)
                        .noneMatch(i -> numbers[i] < numbers[i - 1])));
    if (isPosition || (alwaysRises && !key.unit().equals("s") && !key.equals(ConsumerLag.KEY))) {
      return isStatus && earlyRises >= MIN_BASELINE
          ? setback(numbers).or(() -> growth(numbers))
          : Optional.empty();
    }
    return isStatus
            && isCount
            && numbers[start - 1] != 0
            && earlyRises + earlyFalls <= Math.min(MAX_TRANSITIONS, baseline.length / 10)
        ? state(MAX_TRANSITIONS)
        : level(numbers);
  }

  private long countInBaseline(IntPredicate differsFromPrevious) {
    return Arrays.stream(baseline).filter(i -> i > 0 && differsFromPrevious.test(i)).count();
  }

  /** A value that was steady, and then became another. The order of a list is no state. */
  private Optional<Shifted> state(int maxTransitions) {
    Object[] states =
        Arrays.stream(values)
            .map(
                it -> it instanceof AttributeValue.ArrayValue list ? Set.copyOf(list.values()) : it)
            .toArray();
    IntPredicate isTransition = i -> !Objects.equals(states[i], states[i - 1]);
    IntPredicate isOther = i -> !Objects.equals(states[i], states[start - 1]);
    IntSummaryStatistics others =
        IntStream.range(start, times.length).filter(isOther).summaryStatistics();
    // The attribute of an operation that alternates, such as its topic, is no state.
    boolean alternates =
        values[start - 1] != null && others.getCount() <= others.getMax() - others.getMin();
    if (others.getCount() == 0
        || (maxTransitions == 0 && alternates)
        || countInBaseline(isTransition)
            > Math.min(maxTransitions, baseline.length / MIN_BASELINE - 1)) {
      return Optional.empty();
    }
    String text =
        Words.sequence(
            IntStream.range(start - 1, times.length)
                .filter(i -> i < start || isTransition.test(i))
                .mapToObj(this::textOf)
                .toList());
    IntToDoubleFunction charted =
        i -> key.isNumber() ? Declarations.numberOf(values[i]) : isOther.test(i) ? 1 : 0;
    // A state that is no longer reported has ended.
    int last = others.getMax();
    while (last >= others.getMin() && last >= start && values[last] == null) {
      last--;
    }
    return Optional.of(
        shifted(
            key.isNumber() ? "" : text,
            text,
            others.getMin(),
            Math.max(last, others.getMin()),
            charted));
  }

  /** Of members, the number and the change: a shortened list would hide who came or went. */
  private String textOf(int i) {
    if (!key.name().equals(AttributeNames.MESH_MEMBERS) || values[i] == null) {
      return values[i] == null ? "none" : Words.value(values[i]);
    }
    List<String> now = spans.get(i).texts(key.name());
    List<String> before = i < start ? now : spans.get(i - 1).texts(key.name());
    List<String> changes =
        Stream.concat(
                before.stream().filter(id -> !now.contains(id)).sorted().map(id -> "-" + id),
                now.stream().filter(id -> !before.contains(id)).sorted().map(id -> "+" + id))
            .map(id -> CodeNames.line(id, 80))
            .toList();
    return now.size()
        + (changes.isEmpty() ? "" : " (" + Words.list(changes, MAX_MEMBERS, ", ") + ")");
  }

  /** A position that went back. */
  private Optional<Shifted> setback(double[] numbers) {
    for (int i = start, known = start - 1; i < times.length; i++) {
      if (values[i] != null) {
        if (numbers[i] < numbers[known] && partitionsOf(i).equals(partitionsOf(known))) {
          String text =
              "went back from " + key.amount(numbers[known]) + " to " + key.amount(numbers[i]);
          return Optional.of(
              shifted("", text + partitionOfLargest(known), i, i, it -> numbers[it]));
        }
        known = i;
      }
    }
    return Optional.empty();
  }

  /** A number that grew steadily, and then stalled or changed its rate. */
  private Optional<Shifted> growth(double[] numbers) {
    Optional<Stretch> stall = stall(numbers);
    String where = "";
    if (stall.isEmpty() && key.type().endsWith("[]")) {
      Map<String, Stretch> stalled = stalledPartitions();
      stall = stalled.values().stream().max(Comparator.comparingInt(Stretch::length));
      where = " in " + Words.list(stalled.keySet(), MAX_PARTITIONS, ", ");
    }
    if (stall.isPresent()) {
      Stretch it = stall.get();
      String text =
          "stopped growing" + where + " for " + Words.duration(times[it.to()] - times[it.from()]);
      return Optional.of(
          shifted(where, text, Math.max(it.from(), start), it.to(), i -> numbers[i]));
    }
    int middle = (start + times.length) / 2;
    double before = rate(numbers, baseline[0], baseline[baseline.length - 1]);
    double now = rate(numbers, middle, times.length - 1);
    boolean isMeasured = times.length - middle >= MIN_RUN && now > 0 && before > 0;
    if (!isMeasured || (now < FACTOR * before && FACTOR * now > before)) {
      return Optional.empty();
    }
    int first = start;
    while (first < middle
        && Math.abs(rate(numbers, first - 1, first) - before)
            < Math.abs(rate(numbers, first - 1, first) - now)) {
      first++;
    }
    String text = "grows by " + Amounts.number(before) + "/s → " + Amounts.number(now) + "/s";
    return Optional.of(
        shifted(now > before ? "+" : "-", text, first, times.length - 1, i -> numbers[i]));
  }

  private double rate(double[] numbers, int from, int to) {
    return (numbers[to] - numbers[from])
        * Window.SECOND
        / (double) Math.max(1, times[to] - times[from]);
  }

  /** The first and the last span of the longest time without growth, if that is unusual. */
  private Optional<Stretch> stall(double[] numbers) {
    long usual = 0;
    int rises = 0;
    Stretch longest = new Stretch(0, 0);
    for (int i = 1, since = 0; i < times.length; i++) {
      long still = times[i] - times[since];
      if (window.isBaseline(times[i])) {
        usual = Math.max(usual, window.isBaseline(times[since]) ? still : 0);
        rises += numbers[i] > numbers[i - 1] ? 1 : 0;
      }
      if (numbers[i] != numbers[i - 1]) {
        since = i;
      } else if (i >= start
          && since >= start - MIN_RUN
          && still > times[longest.to()] - times[longest.from()]) {
        longest = new Stretch(since, i);
      }
    }
    long length = times[longest.to()] - times[longest.from()];
    return rises >= MIN_BASELINE && length >= Math.max(MIN_STALL, FACTOR * usual)
        ? Optional.of(longest)
        : Optional.empty();
  }

  private Map<String, Stretch> stalledPartitions() {
    Map<String, Stretch> stalled = new LinkedHashMap<>();
    Object partitions = spans.get(start - 1).get(AttributeNames.CONSUMER_GROUP_PARTITIONS);
    List<String> names = partitionsOf(start - 1);
    List<List<AttributeValue>> lists = new ArrayList<>();
    for (int i = 0; i < times.length; i++) {
      boolean isSame =
          Objects.equals(partitions, spans.get(i).get(AttributeNames.CONSUMER_GROUP_PARTITIONS));
      lists.add(
          isSame && values[i] instanceof AttributeValue.ArrayValue list
              ? list.values()
              : List.of());
    }
    for (int p = 0; p < names.size(); p++) {
      double[] numbers = new double[times.length];
      for (int i = 0; i < times.length; i++) {
        // NaN differs from all numbers, so another list of partitions ends a stall.
        numbers[i] =
            p < lists.get(i).size() ? Declarations.numberOf(lists.get(i).get(p)) : Double.NaN;
      }
      String name = CodeNames.line(names.get(p), 80);
      stall(numbers).ifPresent(it -> stalled.put(name, it));
    }
    return stalled;
  }

  private List<String> partitionsOf(int i) {
    return spans.get(i).texts(AttributeNames.CONSUMER_GROUP_PARTITIONS);
  }

  /** A measure that is far above its baseline, or has fallen far below it. */
  private Optional<Shifted> level(double[] numbers) {
    double[] before = Arrays.stream(baseline).mapToDouble(i -> numbers[i]).sorted().toArray();
    double floor = key.unit().equals("s") ? MIN_SECONDS : key.equals(ConsumerLag.KEY) ? MIN_LAG : 0;
    double high = FACTOR * Math.max(0, before[before.length - 1 - before.length / 20]) + floor;
    // A shorter time or a smaller lag explains no problem.
    double low =
        floor > 0
            ? 0
            : before[before.length / 20] / (key.unit().equals("By") ? SPACE_FACTOR : FACTOR);
    double usual = before[before.length / 2];
    int first = -1;
    int last = -1;
    int peak = -1;
    for (int i = start, run = 0; i < numbers.length; i++) {
      run = numbers[i] > high || (numbers[i] < low && low > 0) ? run + 1 : 0;
      if (run > 0 && (peak < 0 || Math.abs(numbers[i] - usual) > Math.abs(numbers[peak] - usual))) {
        peak = i;
      }
      if (run >= MIN_RUN) {
        first = first < 0 ? i - run + 1 : first;
        last = i;
      }
    }
    if (first < 0) {
      return Optional.empty();
    }
    String text = key.amount(usual) + " → " + key.amount(numbers[peak]) + partitionOfLargest(peak);
    return Optional.of(shifted("", text, first, last, i -> numbers[i]));
  }

  private String partitionOfLargest(int span) {
    List<String> names = partitionsOf(span);
    long[] numbers = spans.get(span).numbers(key.name(), names.size());
    return IntStream.range(0, numbers.length)
        .boxed()
        .filter(i -> numbers[i] >= 0)
        .max(Comparator.comparingLong(i -> numbers[i]))
        .map(i -> " in " + CodeNames.line(names.get(i), 80))
        .orElse("");
  }

  private Shifted shifted(
      String same, String text, int first, int last, IntToDoubleFunction charted) {
    Supplier<Chart> chart =
        () -> {
          float[] readings = window.readings();
          for (int i = 0; i < times.length; i++) {
            readings[window.indexOf(times[i])] = (float) charted.applyAsDouble(i);
          }
          return window.chart(key.label(), i -> readings[i]);
        };
    return new Shifted(key.label() + same, key.label() + " " + text, first, last, chart);
  }
}
