package io.meshspan.watcher.kafka;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;

/**
 * The groups to read. A group stays until its offsets are gone, since a list can lack it: its
 * coordinator may be loading, and Event Hubs lists only groups that have members.
 */
final class GroupDirectory {
  /** Kafka's default retention of offsets. Some services keep them forever. */
  private static final long MAX_UNLISTED = Duration.ofDays(7).toNanos();

  /** Kafka Connect and schema registries also form groups, which read no partitions. */
  private static final Set<String> PROTOCOLS = Set.of("consumer", "streams", "");

  /** Only an error's message says which broker has failed. */
  private static final Pattern BROKER_ID = Pattern.compile("\\(id: (\\d{1,9})");

  private record Known(GroupType type, long listedAt) {}

  private record Answer(
      Collection<GroupListing> groups, KafkaFuture<Collection<Throwable>> errors) {}

  private final Admin admin;
  private final Requests requests;
  private final NameSelection selection;
  private final Map<String, Known> known = new TreeMap<>();
  private final Map<String, GroupListing> listed = new HashMap<>();
  private boolean isComplete;

  GroupDirectory(Admin admin, Requests requests, NameSelection selection) {
    this.admin = admin;
    this.requests = requests;
    this.selection = selection;
  }

  void refresh(ClusterMetadata cluster) {
    listed.clear();
    isComplete = false;
    requests
        .one(Fact.GROUPS, this::list)
        .ifPresent(
            answer -> {
              answer.groups().forEach(each -> listed.put(each.groupId(), each));
              recordErrors(
                  answer.errors().toCompletionStage().toCompletableFuture().join(), cluster);
              selection
                  .literals()
                  .forEach(
                      name -> known.putIfAbsent(name, new Known(GroupType.CLASSIC, cluster.at())));
            });
    listed.forEach(
        (name, each) -> {
          if (PROTOCOLS.contains(each.protocol()) && selection.contains(name)) {
            known.put(name, new Known(each.type().orElse(GroupType.CLASSIC), cluster.at()));
          } else {
            known.remove(name);
          }
        });
    known.values().removeIf(each -> cluster.at() - each.listedAt() > MAX_UNLISTED);
  }

  private KafkaFuture<Answer> list() {
    var result = admin.listGroups(requests.timed(new ListGroupsOptions()));
    return result.valid().thenApply(groups -> new Answer(groups, result.errors()));
  }

  private void recordErrors(Collection<Throwable> errors, ClusterMetadata cluster) {
    isComplete = errors.isEmpty();
    Map<Integer, Throwable> byBroker = new HashMap<>();
    for (Throwable error : errors) {
      Matcher id = BROKER_ID.matcher(String.valueOf(error.getMessage()));
      (id.find() ? Set.of(Integer.valueOf(id.group(1))) : cluster.answering())
          .forEach(each -> byBroker.put(each, error));
    }
    for (int broker : cluster.answering()) {
      if (byBroker.containsKey(broker)) {
        requests.gaps.failed(Fact.GROUPS, broker, byBroker.get(broker), /* isWhole= */ false);
      } else {
        requests.gaps.succeeded(Fact.GROUPS, broker);
      }
    }
  }

  /**
   * Forgets the unlisted groups that no longer exist, and reports expected groups that are missing.
   */
  void prune(Predicate<String> isGone) {
    known.keySet().removeIf(name -> hasVanished(name) && isGone.test(name));
    Set<String> visible = new HashSet<>(known.keySet());
    visible.addAll(listed.keySet());
    requests.gaps.mayBeHidden(
        Fact.GROUPS,
        selection.describeMissing("consumer group", visible).filter(any -> isComplete));
  }

  Set<String> names() {
    return known.keySet();
  }

  GroupType typeOf(String name) {
    return known.get(name).type();
  }

  Optional<GroupListing> listingOf(String name) {
    return Optional.ofNullable(listed.get(name));
  }

  /** Whether every broker has answered, and none lists it. */
  boolean hasVanished(String name) {
    return isComplete && !listed.containsKey(name);
  }
}
