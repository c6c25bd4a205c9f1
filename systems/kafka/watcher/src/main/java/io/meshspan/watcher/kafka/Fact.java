package io.meshspan.watcher.kafka;

/** What the watcher asks for, and the right that it needs for that. */
enum Fact {
  BROKERS("Brokers", "Describe on the cluster"),
  TOPICS("Topics", "Describe on the topics"),
  REASSIGNMENTS("Reassignments", "Describe on the cluster"),
  LOG_OFFSETS("Offsets of partitions", "Describe on the topics"),
  RECORD_AGES("Ages of old records", "Describe on the topics"),
  GROUPS("Consumer groups", "Describe on the groups"),
  MEMBERS("Members and lag of groups", "Describe on the groups and their topics"),
  COMMITS("Committed offsets", "Describe on the groups and their topics"),
  TRANSACTIONS("Producers of open transactions", "Describe on the transactional IDs"),
  DISKS("Disks", "Describe on the cluster"),
  BROKER_SETTINGS("Settings of brokers", "DescribeConfigs on the cluster"),
  TOPIC_SETTINGS("Settings of topics", "DescribeConfigs on the topics");

  final String title;
  final String right;

  Fact(String title, String right) {
    this.title = title;
    this.right = right;
  }
}
