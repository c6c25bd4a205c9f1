package io.meshspan.diagnosis.detect.requests.graph;

import static io.meshspan.diagnosis.support.Times.SECOND;

import io.meshspan.diagnosis.baseline.changepoint.Binomial;
import io.meshspan.diagnosis.baseline.changepoint.Observation;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Span;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Counts the attributes of good and bad requests, to find those that distinguish the bad ones. */
public final class FeatureComparison {
  /** Keys of the features that are not span attributes. */
  public static final String OPERATION = "operation";

  public static final String VERSION = "version";
  public static final String REPLICA = "replica";

  private static final int MAX_FEATURES = 500;
  private static final int MAX_VALUE = 80;
  private static final int REQUESTS_A_SECOND = 50;
  private static final int MIN_REQUESTS = 5;

  /** The minimum log-likelihood ratio of a feature. It is high because many features are tested. */
  private static final double SIGNIFICANT = 8;

  /**
   * Ignored keys: results rather than causes, duplicates of the operation or replica, and secrets.
   */
  private static final Pattern LEFT_OUT =
      Pattern.compile(
          "status|error|exception|outcome|^(thread|runtime)\\.|port$|^http\\.(route|(request\\.)?method)$"
              + "|^(uri|method|rpc\\.(method|service))$|^(server|network|net\\.(host|sock))\\."
              + "|response|passw|secret|token|authoriz|cookie|credential|api.?key",
          Pattern.CASE_INSENSITIVE);

  private final Map<Attribute, Counts> features = new LinkedHashMap<>();
  private final Counts all = new Counts();

  /**
   * Only good requests of these operations are compared. Other operations differ in many irrelevant
   * ways.
   */
  private final Set<String> badOperations = new HashSet<>();

  private final Set<String> processKeys = new HashSet<>(List.of(VERSION, REPLICA));
  private int ofOtherOperations;
  private long second;
  private int ofSecond;

  private static final class Counts {
    int bad;
    int good;

    void add(boolean isBad) {
      bad += isBad ? 1 : 0;
      good += isBad ? 0 : 1;
    }
  }

  /** A key and value, and how many of the bad and of the good requests have it. */
  public record Feature(String key, String value, int bad, int good) {}

  void add(Span request, ServiceProcess process, Observation observation) {
    ofSecond = observation.end() / SECOND == second ? ofSecond + 1 : 1;
    second = observation.end() / SECOND;
    if (ofSecond > REQUESTS_A_SECOND) {
      return;
    }
    if (features.size() > MAX_FEATURES) { // evict rare values, such as ids
      int rare = Math.max(1, (all.bad + all.good) / 100);
      features.values().removeIf(each -> each.bad + each.good <= rare);
    }
    boolean isBad = observation.isBad();
    if (isBad && badOperations.size() < MAX_FEATURES) {
      badOperations.add(request.name());
    }
    if (!isBad && !badOperations.contains(request.name())) {
      ofOtherOperations++;
      return;
    }
    all.add(isBad);
    count(Attribute.of(VERSION, process.version), isBad);
    count(Attribute.of(OPERATION, request.name()), isBad);
    count(Attribute.of(REPLICA, process.node().name()), isBad);
    for (Attribute place : process.places) {
      processKeys.add(place.key());
      count(place, isBad);
    }
    request.attributes().stream()
        .filter(FeatureComparison::isComparable)
        .forEach(each -> count(each, isBad));
  }

  /** Whether the value of a request's attribute is short enough to be compared. */
  public static boolean isComparable(Attribute attribute) {
    AttributeValue value = attribute.value();
    return value instanceof AttributeValue.LongValue
        || value instanceof AttributeValue.BoolValue
        || ((value instanceof AttributeValue.StringValue
                || value instanceof AttributeValue.ArrayValue)
            && value.text().length() <= MAX_VALUE);
  }

  private void count(Attribute feature, boolean isBad) {
    if (features.size() < 2 * MAX_FEATURES || features.containsKey(feature)) {
      features.computeIfAbsent(feature, any -> new Counts()).add(isBad);
    }
  }

  public int bad() {
    return all.bad;
  }

  /** Returns the number of good requests that a feature is compared with. */
  public int good(Feature feature) {
    return all.good + (feature.key().equals(OPERATION) ? ofOtherOperations : 0);
  }

  /** Returns the features that most bad requests have and far fewer good ones, strongest first. */
  public List<Feature> distinguishing() {
    if (all.bad < MIN_REQUESTS) {
      return List.of();
    }
    // Of features with the same counts, such as a version and its only pod, keep the first.
    Set<List<Integer>> seen = new HashSet<>();
    return stream()
        .filter(each -> good(each) >= MIN_REQUESTS)
        .filter(each -> each.bad() >= 0.75 * all.bad && lead(each) >= 0.3)
        .filter(each -> evidence(each) >= SIGNIFICANT && !LEFT_OUT.matcher(each.key()).find())
        .filter(
            each ->
                !each.value().isEmpty() && seen.add(List.of(each.bad(), each.good(), good(each))))
        .sorted(Comparator.comparingDouble(each -> -lead(each)))
        .toList();
  }

  /**
   * Returns true if a feature other than the operation marks a group in which nearly all requests
   * are bad.
   */
  boolean isOneGroup() {
    return groups().findAny().isPresent();
  }

  /**
   * Whether an attribute of requests, such as the tenant, marks such a group, and no process does.
   */
  public boolean isOneGroupOfRequests() {
    return isOneGroup() && groups().noneMatch(each -> processKeys.contains(each.key()));
  }

  /** Whether the bad requests are those of one version. */
  public boolean isOneVersion() {
    return distinguishing().stream().anyMatch(each -> each.key().equals(VERSION));
  }

  /**
   * The share of requests with an attribute, such as a tenant, that most bad ones have and that
   * used to be far rarer; 0 if there is none, or if over a quarter of the others are bad too.
   */
  public double shareOfGrownGroup(UsualFeatures usual) {
    int requests = all.bad + all.good;
    return stream()
        .filter(each -> each.bad() >= 0.75 * all.bad && !LEFT_OUT.matcher(each.key()).find())
        .filter(each -> 3 * (all.bad - each.bad() - 1) <= all.good - each.good())
        .filter(each -> !each.key().equals(OPERATION) && !processKeys.contains(each.key()))
        .filter(
            it ->
                usual.wasRarer(
                    badOperations, it, (double) (it.bad() + it.good()) / requests, requests))
        .mapToDouble(each -> (double) (each.bad() + each.good()) / requests)
        .findFirst()
        .orElse(0);
  }

  private Stream<Feature> groups() {
    return distinguishing().stream()
        .filter(each -> !each.key().equals(OPERATION) && each.bad() >= 4 * each.good());
  }

  /** The versions that have had enough requests, the worst first. */
  public List<Feature> versions() {
    return stream()
        .filter(each -> each.key().equals(VERSION) && !each.value().isEmpty())
        .filter(each -> each.bad() + each.good() >= MIN_REQUESTS)
        .sorted(
            Comparator.comparingDouble(each -> (double) each.good() / (each.bad() + each.good())))
        .toList();
  }

  private Stream<Feature> stream() {
    return features.entrySet().stream()
        .map(
            each ->
                new Feature(
                    each.getKey().key(),
                    each.getKey().value().text(),
                    each.getValue().bad,
                    each.getValue().good));
  }

  private double lead(Feature feature) {
    return (double) feature.bad() / all.bad - (double) feature.good() / good(feature);
  }

  private double evidence(Feature feature) {
    return Binomial.evidence(
        (double) feature.bad() / all.bad,
        all.bad,
        (double) feature.good() / good(feature),
        good(feature));
  }
}
