package io.meshspan.instrumentation.kafka;

import io.meshspan.instrumentation.common.hooks.Accessor;
import java.io.File;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** Everything that the hooks read from Kafka. A version that lacks any of it is not traced. */
final class KafkaAccessors {
  private static final String KAFKA = "org.apache.kafka.";
  private static final String RAFT = KAFKA + "raft.";
  private static final String LOG = KAFKA + "storage.internals.log.";
  private static final String IMAGE = KAFKA + "image.";
  private static final String REGISTRATION = KAFKA + "metadata.PartitionRegistration";
  private static final String BROKER = KAFKA + "metadata.BrokerRegistration";
  private static final String[] REPLICA = {
    "kafka.cluster.Replica", KAFKA + "server.replica.Replica"
  };
  private static final String[] REPLICA_STATE = {
    "kafka.cluster.ReplicaState", KAFKA + "server.replica.ReplicaState"
  };
  private static final String[] PARTITION_STATE = {
    "kafka.cluster.PartitionState", KAFKA + "server.partition.PartitionState"
  };
  private static final String[] LOG_MANAGER = {"kafka.log.LogManager", LOG + "LogManager"};
  private static final String[] COLLECTION = {"scala.collection.Iterable", "java.util.Collection"};
  private static final String SSL_ENGINE_FACTORY = KAFKA + "common.security.auth.SslEngineFactory";

  static final String RAFT_CLIENT = RAFT + "KafkaRaftClient";
  static final String QUORUM = RAFT + "QuorumState";
  static final String LOADER = IMAGE + "loader.MetadataLoader";
  static final String PARTITION = "kafka.cluster.Partition";
  static final String SEGMENT = LOG + "LogSegment";
  static final String REPLICA_MANAGER = "kafka.server.ReplicaManager";
  static final String SSL_FACTORY = KAFKA + "common.security.ssl.SslFactory";

  // The metadata quorum
  static final Accessor NODE_ID = Accessor.of("nodeId", RAFT_CLIENT).as(OptionalInt.class);
  static final Accessor CLUSTER_ID = Accessor.of("clusterId", RAFT_CLIENT).as(String.class);
  static final Accessor QUORUM_STATE = Accessor.of("quorum", RAFT_CLIENT).as(QUORUM);
  static final Accessor EPOCH_STATE = Accessor.of("state", QUORUM).as(RAFT + "EpochState");
  static final Accessor IS_VOTER = Accessor.of("isVoter", QUORUM).asBoolean();
  static final Accessor QUORUM_LEADER = Accessor.of("leaderIdOrSentinel", QUORUM).asLong();
  static final Accessor CONTROL_STATE =
      Accessor.of("partitionState", QUORUM).as(RAFT + "internals.KRaftControlRecordStateMachine");
  static final Accessor VOTER_SET =
      Accessor.of("lastVoterSet", RAFT + "internals.KRaftControlRecordStateMachine")
          .as(RAFT + "VoterSet");
  static final Accessor VOTER_IDS = Accessor.of("voterIds", RAFT + "VoterSet").as(Collection.class);
  static final Accessor EPOCH = Accessor.of("epoch", RAFT + "EpochState").asLong();
  static final Accessor QUORUM_WATERMARK =
      Accessor.of("highWatermark", RAFT + "EpochState").as(Optional.class);
  static final Accessor QUORUM_OFFSET = Accessor.of("offset", RAFT + "LogOffsetMetadata").asLong();
  static final Accessor VOTER_ID = Accessor.of("id", RAFT + "ReplicaKey").asLong();
  static final Accessor RESPONSE_SOURCE =
      Accessor.of("source", RAFT + "RaftResponse$Inbound").as(KAFKA + "common.Node");
  static final Accessor RESPONSE_DATA =
      Accessor.of("data", RAFT + "RaftResponse").as(KAFKA + "common.protocol.ApiMessage");
  static final Accessor FETCH_ERROR =
      Accessor.of("errorCode", KAFKA + "common.message.FetchResponseData").asLong();
  static final Accessor VOTE_ERROR =
      Accessor.of("errorCode", KAFKA + "common.message.VoteResponseData").asLong();
  static final Accessor BEGIN_EPOCH_ERROR =
      Accessor.of("errorCode", KAFKA + "common.message.BeginQuorumEpochResponseData").asLong();

  // Committed metadata
  static final Accessor IS_CATCHING_UP = Accessor.of("catchingUp", LOADER).asBoolean();
  static final Accessor CLUSTER =
      Accessor.of("cluster", IMAGE + "MetadataImage").as(IMAGE + "ClusterImage");
  static final Accessor BROKERS = Accessor.of("brokers", IMAGE + "ClusterImage").as(Map.class);
  static final Accessor BROKER_EPOCH = Accessor.of("epoch", BROKER).asLong();
  static final Accessor IS_FENCED = Accessor.of("fenced", BROKER).asBoolean();
  static final Accessor IS_SHUTTING_DOWN = Accessor.of("inControlledShutdown", BROKER).asBoolean();
  static final Accessor TOPICS =
      Accessor.of("topics", IMAGE + "MetadataImage").as(IMAGE + "TopicsImage");
  static final Accessor TOPICS_BY_ID =
      Accessor.of("topicsById", IMAGE + "TopicsImage").as(Map.class);
  static final Accessor TOPIC_NAME = Accessor.of("name", IMAGE + "TopicImage").as(String.class);
  static final Accessor PARTITIONS = Accessor.of("partitions", IMAGE + "TopicImage").as(Map.class);
  static final Accessor LEADER = Accessor.of("leader", REGISTRATION).asLong();
  static final Accessor REPLICAS = Accessor.of("replicas", REGISTRATION).as(int[].class);
  static final Accessor IN_SYNC = Accessor.of("isr", REGISTRATION).as(int[].class);
  static final Accessor ADDING = Accessor.of("addingReplicas", REGISTRATION).as(int[].class);

  // Partitions. None of these takes a lock.
  static final Accessor TOPIC = Accessor.of("topic", PARTITION).as(String.class);
  static final Accessor PARTITION_ID = Accessor.of("partitionId", PARTITION).asLong();
  static final Accessor IS_LEADER = Accessor.of("isLeader", PARTITION).asBoolean();
  static final Accessor LEADER_EPOCH = Accessor.of("getLeaderEpoch", PARTITION).asLong();
  static final Accessor EPOCH_START =
      Accessor.of("leaderEpochStartOffsetOpt", PARTITION).as("scala.Option");
  static final Accessor TOPIC_ID = Accessor.of("topicId", PARTITION).as("scala.Option");
  static final Accessor IS_BELOW_MINIMUM = Accessor.of("isUnderMinIsr", PARTITION).asBoolean();
  static final Accessor IN_SYNC_STATE =
      Accessor.of("partitionState", PARTITION).as(PARTITION_STATE);
  static final Accessor IN_SYNC_IDS = Accessor.of("isr", PARTITION_STATE).as(COLLECTION);
  static final Accessor FOLLOWERS =
      Accessor.of("remoteReplicas", PARTITION).as("scala.collection.Iterable");
  static final Accessor LOCAL_LOG = Accessor.of("log", PARTITION).as("scala.Option");
  static final Accessor WATERMARK =
      Accessor.of("highWatermark", "kafka.log.UnifiedLog", LOG + "UnifiedLog").asLong();
  static final Accessor LOG_END =
      Accessor.of("logEndOffset", "kafka.log.UnifiedLog", LOG + "UnifiedLog").asLong();
  static final Accessor LOG_START =
      Accessor.of("logStartOffset", "kafka.log.UnifiedLog", LOG + "UnifiedLog").asLong();
  static final Accessor LAST_STABLE =
      Accessor.of("lastStableOffset", "kafka.log.UnifiedLog", LOG + "UnifiedLog").asLong();
  static final Accessor LED_PARTITIONS =
      Accessor.of("leaderPartitionsIterator", REPLICA_MANAGER).as("scala.collection.Iterator");
  static final Accessor FOLLOWER_ID = Accessor.of("brokerId", REPLICA).asLong();
  static final Accessor FOLLOWER_STATE = Accessor.of("stateSnapshot", REPLICA).as(REPLICA_STATE);
  static final Accessor FOLLOWER_END = Accessor.of("logEndOffset", REPLICA_STATE).asLong();
  static final Accessor FIRST_APPENDED = Accessor.of("firstOffset", LOG + "LogAppendInfo").asLong();
  static final Accessor LAST_APPENDED = Accessor.of("lastOffset", LOG + "LogAppendInfo").asLong();
  static final Accessor APPENDED_TIMESTAMP =
      Accessor.of("maxTimestamp", LOG + "LogAppendInfo").asLong();

  // Records and files
  static final Accessor BATCHES = Accessor.of("batches", record("Records")).as(Iterable.class);
  static final Accessor FIRST_OFFSET = Accessor.of("baseOffset", record("RecordBatch")).asLong();
  static final Accessor LAST_OFFSET = Accessor.of("lastOffset", record("RecordBatch")).asLong();
  static final Accessor TIMESTAMP = Accessor.of("maxTimestamp", record("RecordBatch")).asLong();
  static final Accessor BATCH_EPOCH =
      Accessor.of("partitionLeaderEpoch", record("RecordBatch")).asLong();
  static final Accessor SEGMENT_RECORDS = Accessor.of("log", SEGMENT).as(record("FileRecords"));
  static final Accessor FILE = Accessor.of("file", record("FileRecords")).as(File.class);
  static final Accessor LOGS = Accessor.of("logManager", REPLICA_MANAGER).as(LOG_MANAGER);
  static final Accessor DIRECTORIES = Accessor.of("logDirs", LOG_MANAGER).as(COLLECTION);
  static final Accessor LIVE_DIRECTORIES = Accessor.of("liveLogDirs", LOG_MANAGER).as(COLLECTION);

  // Connections
  static final Accessor ADDRESS_ID = Accessor.of("id", KAFKA + "common.Node").asLong();
  static final Accessor FETCH_SOURCE =
      Accessor.of("sourceNode", "kafka.server.BrokerBlockingSender").as(KAFKA + "common.Node");
  static final Accessor FETCHER_ID =
      Accessor.of("fetcherId", "kafka.server.BrokerBlockingSender").asLong();
  static final Accessor FETCH_WAIT =
      Accessor.of("maxWait", KAFKA + "common.requests.FetchRequest$Builder").asLong();
  static final Accessor FETCHING_REPLICA =
      Accessor.of("replicaId", LOG + "FetchParams", KAFKA + "server.storage.log.FetchParams")
          .asLong();
  static final Accessor CHANNEL_STATE =
      Accessor.of("state", KAFKA + "common.network.ChannelState").as(Enum.class);
  static final Accessor CHANNEL_FAILURE =
      Accessor.of("exception", KAFKA + "common.network.ChannelState").as(Throwable.class);
  static final Accessor SSL_MODE = Accessor.of("connectionMode", SSL_FACTORY).as(Enum.class);
  static final Accessor SSL_ENGINES =
      Accessor.of("sslEngineFactory", SSL_FACTORY).as(SSL_ENGINE_FACTORY);
  static final Accessor KEY_STORE = Accessor.of("keystore", SSL_ENGINE_FACTORY).as(KeyStore.class);

  // Scala
  static final Accessor ITERATOR =
      Accessor.of("iterator", "scala.collection.Iterable").as("scala.collection.Iterator");
  static final Accessor HAS_NEXT = Accessor.of("hasNext", "scala.collection.Iterator").asBoolean();
  static final Accessor NEXT = Accessor.of("next", "scala.collection.Iterator");
  static final Accessor IS_EMPTY = Accessor.of("isEmpty", "scala.Option").asBoolean();
  static final Accessor VALUE = Accessor.of("get", "scala.Option");
  static final Accessor FIRST = Accessor.of("_1", "scala.Tuple2");
  static final Accessor SECOND = Accessor.of("_2", "scala.Tuple2");

  private KafkaAccessors() {}

  static String[] record(String simpleName) {
    return new String[] {
      KAFKA + "common.record." + simpleName, KAFKA + "common.record.internal." + simpleName
    };
  }

  /** The elements of a collection of Scala or Java. */
  static List<Object> elementsOf(Object collection) {
    return collection instanceof Collection<?> ofJava
        ? new ArrayList<>(ofJava)
        : restOf(ITERATOR.get(collection));
  }

  /** Returns a map of Java itself, or a copy of Scala's pairs. */
  static Map<?, ?> mapOf(Object map) {
    if (map instanceof Map<?, ?> ofJava) {
      return ofJava;
    }
    Map<Object, Object> copy = new HashMap<>();
    elementsOf(map).forEach(pair -> copy.put(FIRST.get(pair), SECOND.get(pair)));
    return copy;
  }

  /** The remaining elements of a Scala iterator. */
  static List<Object> restOf(Object iterator) {
    List<Object> elements = new ArrayList<>(4);
    while (HAS_NEXT.getBoolean(iterator)) {
      elements.add(NEXT.get(iterator));
    }
    return elements;
  }

  static File fileOf(Object segment) {
    return (File) FILE.get(SEGMENT_RECORDS.get(segment));
  }

  /** The value of a Scala option, or null. */
  static Object valueOf(Object option) {
    return IS_EMPTY.getBoolean(option) ? null : VALUE.get(option);
  }
}
