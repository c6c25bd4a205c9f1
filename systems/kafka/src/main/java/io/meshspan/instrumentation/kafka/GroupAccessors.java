package io.meshspan.instrumentation.kafka;

import io.meshspan.instrumentation.common.hooks.Accessor;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * What the hooks read of groups and transactions. Kafka 3.9 has two group coordinators, and by
 * default uses the old one, which Kafka 4 has removed.
 */
final class GroupAccessors {
  private static final String KAFKA = "org.apache.kafka.";
  private static final String NEW = KAFKA + "coordinator.group.";
  private static final String OLD = "kafka.coordinator.group.";
  private static final String TXN = "kafka.coordinator.transaction.";
  private static final String SCALA_COLLECTION = "scala.collection.Iterable";
  private static final String CLASSIC_MEMBER = NEW + "classic.ClassicGroupMember";
  private static final String CONSUMER_MEMBER = NEW + "modern.consumer.ConsumerGroupMember";
  private static final String HEARTBEAT =
      KAFKA + "common.message.ConsumerGroupHeartbeatRequestData";
  private static final String LEAVE = KAFKA + "common.message.LeaveGroupRequestData";
  private static final String REQUEST = KAFKA + "server.authorizer.AuthorizableRequestContext";
  private static final String[] TRANSACTION = {
    TXN + "TransactionMetadata", KAFKA + "coordinator.transaction.TransactionMetadata"
  };

  static final String PUBLISHER = "kafka.server.metadata.BrokerMetadataPublisher";
  static final String MANAGER = NEW + "GroupMetadataManager";
  static final String SHARD = NEW + "GroupCoordinatorShard";
  static final String CLASSIC_GROUP = NEW + "classic.ClassicGroup";
  static final String PRODUCER_APPEND = KAFKA + "storage.internals.log.ProducerAppendInfo";
  static final String OLD_COORDINATOR = OLD + "GroupCoordinator";
  static final String OLD_GROUP = OLD + "GroupMetadata";

  static final Accessor GROUP_COORDINATOR = Accessor.of("groupCoordinator", PUBLISHER);
  static final Accessor TOPIC =
      Accessor.of("topic", KAFKA + "common.TopicPartition").as(String.class);
  static final Accessor PARTITION =
      Accessor.of("partition", KAFKA + "common.TopicPartition").asLong();

  // The new coordinator
  static final Accessor RUNTIME =
      Accessor.of("runtime", NEW + "GroupCoordinatorService").as(runtime("CoordinatorRuntime"));
  static final Accessor CONTEXTS =
      Accessor.of("coordinators", runtime("CoordinatorRuntime")).as(Map.class);
  static final Accessor CONTEXT_STATE =
      Accessor.of("state", runtime("CoordinatorRuntime$CoordinatorContext")).as(Enum.class);
  static final Accessor CONTEXT_CONTENT =
      Accessor.of("coordinator", runtime("CoordinatorRuntime$CoordinatorContext"))
          .as(runtime("SnapshottableCoordinator"));
  static final Accessor CONTENT_SHARD =
      Accessor.of("coordinator", runtime("SnapshottableCoordinator"));
  static final Accessor GROUP_MANAGER = Accessor.of("groupMetadataManager", SHARD).as(MANAGER);
  static final Accessor GROUPS = Accessor.of("groups", MANAGER).as(Map.class);
  static final Accessor OFFSET_MANAGER =
      Accessor.of("offsetMetadataManager", SHARD).as(NEW + "OffsetMetadataManager");
  static final Accessor OFFSETS =
      Accessor.of("offsets", NEW + "OffsetMetadataManager")
          .as(NEW + "OffsetMetadataManager$Offsets");
  static final Accessor OFFSETS_BY_GROUP =
      Accessor.of("offsetsByGroup", NEW + "OffsetMetadataManager$Offsets").as(Map.class);
  static final Accessor OFFSET = Accessor.of("committedOffset", NEW + "OffsetAndMetadata").asLong();
  static final Accessor COMMIT_TIME =
      Accessor.of("commitTimestampMs", NEW + "OffsetAndMetadata").asLong();
  static final Accessor GROUP_ID = Accessor.of("groupId", NEW + "Group").as(String.class);
  static final Accessor GROUP_STATE = Accessor.of("stateAsString", NEW + "Group").as(String.class);
  static final Accessor CLASSIC_TYPE =
      Accessor.of("protocolType", CLASSIC_GROUP).as(Optional.class);
  static final Accessor CLASSIC_MEMBERS = Accessor.of("members", CLASSIC_GROUP).as(Map.class);
  static final Accessor CLASSIC_ID = Accessor.of("memberId", CLASSIC_MEMBER).as(String.class);
  static final Accessor CLASSIC_CLIENT = Accessor.of("clientId", CLASSIC_MEMBER).as(String.class);
  static final Accessor CLASSIC_HOST = Accessor.of("clientHost", CLASSIC_MEMBER).as(String.class);
  static final Accessor CLASSIC_TIMEOUT =
      Accessor.of("rebalanceTimeoutMs", CLASSIC_MEMBER).asLong();
  static final Accessor CLASSIC_ASSIGNMENT =
      Accessor.of("assignment", CLASSIC_MEMBER).as(byte[].class);
  static final Accessor CONSUMER_MEMBERS =
      Accessor.of("members", NEW + "modern.consumer.ConsumerGroup").as(Map.class);
  static final Accessor CONSUMER_ID = Accessor.of("memberId", CONSUMER_MEMBER).as(String.class);
  static final Accessor CONSUMER_CLIENT = Accessor.of("clientId", CONSUMER_MEMBER).as(String.class);
  static final Accessor CONSUMER_HOST = Accessor.of("clientHost", CONSUMER_MEMBER).as(String.class);
  static final Accessor CONSUMER_TIMEOUT =
      Accessor.of("rebalanceTimeoutMs", CONSUMER_MEMBER).asLong();
  static final Accessor CONSUMER_ASSIGNMENT =
      Accessor.of("assignedPartitions", CONSUMER_MEMBER).as(Map.class);
  static final Accessor STREAMS_MEMBERS =
      Accessor.of("members", NEW + "streams.StreamsGroup").as(Map.class).ifClassExists();
  static final Accessor STREAMS_TOPOLOGY =
      Accessor.of("topology", NEW + "streams.StreamsGroup").as(Optional.class).ifClassExists();
  static final Accessor TOPOLOGY_TOPICS =
      Accessor.of("requiredTopics", NEW + "streams.StreamsTopology")
          .as(Collection.class)
          .ifClassExists();
  static final Accessor HEARTBEAT_GROUP = Accessor.of("groupId", HEARTBEAT).as(String.class);
  static final Accessor HEARTBEAT_MEMBER = Accessor.of("memberId", HEARTBEAT).as(String.class);
  static final Accessor HEARTBEAT_EPOCH = Accessor.of("memberEpoch", HEARTBEAT).asLong();
  static final Accessor JOINING_ID =
      Accessor.of("memberId", KAFKA + "common.message.JoinGroupRequestData").as(String.class);
  static final Accessor LEAVING = Accessor.of("members", LEAVE).as(Collection.class);
  static final Accessor LEAVING_ID =
      Accessor.of("memberId", LEAVE + "$MemberIdentity").as(String.class);
  static final Accessor LEAVING_REASON =
      Accessor.of("reason", LEAVE + "$MemberIdentity").as(String.class);
  static final Accessor REQUEST_CLIENT = Accessor.of("clientId", REQUEST).as(String.class);
  static final Accessor REQUEST_ADDRESS = Accessor.of("clientAddress", REQUEST);

  // The old coordinator
  static final Accessor ADAPTED = old("coordinator", "GroupCoordinatorAdapter").as(OLD_COORDINATOR);
  static final Accessor OLD_MANAGER =
      old("groupManager", "GroupCoordinator").as(OLD + "GroupMetadataManager");
  static final Accessor OLD_GROUPS =
      old("currentGroups", "GroupMetadataManager").as(SCALA_COLLECTION);
  static final Accessor OLD_GROUP_ID = old("groupId", "GroupMetadata").as(String.class);
  static final Accessor OLD_STATE = old("state", "GroupMetadata");
  static final Accessor OLD_TYPE = old("protocolType", "GroupMetadata").as("scala.Option");
  static final Accessor OLD_MEMBERS = old("members", "GroupMetadata").as("scala.collection.Map");
  static final Accessor OLD_OFFSETS = old("offsets", "GroupMetadata").as("scala.collection.Map");
  static final Accessor OLD_COMMIT = old("offsetAndMetadata", "CommitRecordMetadataAndOffset");
  static final Accessor OLD_ID = old("memberId", "MemberMetadata").as(String.class);
  static final Accessor OLD_CLIENT = old("clientId", "MemberMetadata").as(String.class);
  static final Accessor OLD_HOST = old("clientHost", "MemberMetadata").as(String.class);
  static final Accessor OLD_TIMEOUT = old("rebalanceTimeoutMs", "MemberMetadata").asLong();
  static final Accessor OLD_ASSIGNMENT = old("assignment", "MemberMetadata").as(byte[].class);
  static final Accessor OLD_OFFSET =
      Accessor.of("offset", "kafka.common.OffsetAndMetadata").asLong().ifClassExists();
  static final Accessor OLD_COMMIT_TIME =
      Accessor.of("commitTimestamp", "kafka.common.OffsetAndMetadata").asLong().ifClassExists();

  // Transactions
  static final Accessor APPENDED_PARTITION =
      Accessor.of("topicPartition", PRODUCER_APPEND).as(KAFKA + "common.TopicPartition");
  static final Accessor PRODUCER = Accessor.of("producerId", PRODUCER_APPEND).asLong();
  static final Accessor BATCH_OFFSET =
      Accessor.of("messageOffset", KAFKA + "storage.internals.log.LogOffsetMetadata").asLong();
  static final Accessor MARKER_TYPE =
      Accessor.of("controlType", KafkaAccessors.record("EndTransactionMarker")).as(Enum.class);
  static final Accessor TXN_COORDINATOR =
      Accessor.of("txnCoordinator", PUBLISHER).as(TXN + "TransactionCoordinator");
  static final Accessor TXN_MANAGER =
      Accessor.of("txnManager", TXN + "TransactionCoordinator").as(TXN + "TransactionStateManager");
  static final Accessor TXN_SHARDS =
      Accessor.of("transactionMetadataCache", TXN + "TransactionStateManager")
          .as("scala.collection.Map", Map.class.getName());
  static final Accessor TRANSACTIONS =
      Accessor.of(
              "metadataPerTransactionalId",
              TXN + "TxnMetadataCacheEntry",
              KAFKA + "coordinator.transaction.TxnMetadataCacheEntry")
          .as("kafka.utils.Pool", Map.class.getName());
  static final Accessor TXN_ID = Accessor.of("transactionalId", TRANSACTION).as(String.class);
  static final Accessor TXN_START = Accessor.of("txnStartTimestamp", TRANSACTION).asLong();
  static final Accessor TXN_TIMEOUT = Accessor.of("txnTimeoutMs", TRANSACTION).asLong();
  static final Accessor TXN_PARTITIONS =
      Accessor.of("topicPartitions", TRANSACTION).as(SCALA_COLLECTION, Collection.class.getName());

  private GroupAccessors() {}

  private static String[] runtime(String simpleName) {
    return new String[] {
      KAFKA + "coordinator.common.runtime." + simpleName, NEW + "runtime." + simpleName
    };
  }

  private static Accessor old(String property, String simpleName) {
    return Accessor.of(property, OLD + simpleName).ifClassExists();
  }

  static PartitionName nameOf(Object topicPartition) {
    return new PartitionName(
        (String) TOPIC.get(topicPartition), (int) PARTITION.getLong(topicPartition));
  }
}
