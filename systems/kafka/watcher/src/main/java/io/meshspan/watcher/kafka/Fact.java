package io.meshspan.watcher.kafka;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the watcher asks for, and the right that it needs for that. */
public enum Fact {
  BROKERS("Brokers", "Describe on the cluster"),
  TOPICS("Topics", "Describe on the topics"),
  REASSIGNMENTS("Reassignments", "Describe on the cluster"),
  START_OFFSETS("Offsets of partitions", "Describe on the topics"),
  END_OFFSETS("End offsets of partitions", "Describe on the topics"),
  STABLE_OFFSETS("Open transactions", "Describe on the topics"),
  RECORD_AGES("Ages of old records", "Describe on the topics"),
  GROUPS("Consumer groups", "Describe on the groups"),
  MEMBERS("Members of groups", "Describe on the groups and their topics"),
  COMMITS("Committed offsets and lag", "Describe on the groups and their topics"),
  TRANSACTIONS("Producers of open transactions", "Describe on the transactional IDs"),
  TRANSACTION_USE("Transactional IDs", "Describe on the transactional IDs"),
  DISKS("Disks", "Describe on the cluster"),
  BROKER_SETTINGS("Settings of brokers", "DescribeConfigs on the cluster"),
  TOPIC_SETTINGS("Settings of topics", "DescribeConfigs on the topics");

  final String title;
  final String right;

  Fact(String title, String right) {
    this.title = title;
    this.right = right;
  }

  /** The facts that a user can leave out, by their names on the command line. */
  public static Map<String, Fact> skippable() {
    Map<String, Fact> byName = new TreeMap<>();
    Stream.of(RECORD_AGES, GROUPS, TRANSACTIONS, DISKS, BROKER_SETTINGS, TOPIC_SETTINGS)
        .forEach(each -> byName.put(each.name().toLowerCase(Locale.ROOT).replace('_', '-'), each));
    return byName;
  }

  /** Whether offline partitions or lag go unseen without it. */
  boolean isEssential() {
    return Set.of(TOPICS, START_OFFSETS, END_OFFSETS, GROUPS, COMMITS).contains(this);
  }

  /** Whether the answer comes from storage, so that it can time out on a cluster with no load. */
  boolean readsStorage() {
    return this == RECORD_AGES || this == DISKS;
  }

  /**
   * Whether a failure is no gap: the status names silent brokers, and offsets also show
   * transactions.
   */
  boolean hasOtherSource() {
    return this == BROKERS || this == TRANSACTION_USE;
  }
}
