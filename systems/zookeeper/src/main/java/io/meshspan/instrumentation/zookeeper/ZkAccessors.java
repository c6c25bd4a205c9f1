package io.meshspan.instrumentation.zookeeper;

import io.meshspan.instrumentation.common.hooks.Accessor;

/**
 * Everything that the hooks read from ZooKeeper's objects. Most are fields, because many getters
 * take a lock that ZooKeeper holds during disk writes. A value may be slightly stale.
 */
final class ZkAccessors {
  static final String SERVER = "org.apache.zookeeper.server.";
  static final String QUORUM = SERVER + "quorum.";

  private static final String PEER = QUORUM + "QuorumPeer";
  static final Accessor ID = Accessor.of("myid", PEER);
  static final Accessor IS_RUNNING = Accessor.of("running", PEER);
  static final Accessor STATE = Accessor.of("state", PEER);
  static final Accessor ZAB_STATE = Accessor.of("zabState", PEER);
  static final Accessor LEARNER_TYPE = Accessor.of("learnerType", PEER);
  static final Accessor CURRENT_EPOCH = Accessor.of("currentEpoch", PEER);
  static final Accessor ACCEPTED_EPOCH = Accessor.of("acceptedEpoch", PEER);
  static final Accessor VOTE = Accessor.of("currentVote", PEER);
  static final Accessor MASTER_ID = Accessor.of("leaderId", PEER);
  static final Accessor MEMBERSHIP = Accessor.of("quorumVerifier", PEER);
  static final Accessor LEADER = Accessor.of("leader", PEER);
  static final Accessor DATABASE = Accessor.of("zkDb", PEER);
  static final Accessor CONNECTION_MANAGER = Accessor.of("qcmRef", PEER);
  static final Accessor TICK_MILLIS = Accessor.of("tickTime", PEER);
  static final Accessor INIT_LIMIT = Accessor.of("initLimit", PEER);

  private static final String VERIFIER = QUORUM + "flexible.QuorumVerifier";
  static final Accessor VOTERS = Accessor.of("getVotingMembers", VERIFIER);
  static final Accessor MEMBERS = Accessor.of("getAllMembers", VERIFIER);

  private static final String TRACKER = QUORUM + "SyncedLearnerTracker";
  static final Accessor VOTE_LEADER = Accessor.of("getId", QUORUM + "Vote");
  static final Accessor VOTE_SETS = Accessor.of("qvAcksetPairs", TRACKER);
  static final Accessor VOTE_SET_IDS =
      Accessor.of("getAckset", TRACKER + "$QuorumVerifierAcksetPair");

  private static final String MANAGER = QUORUM + "QuorumCnxManager";
  static final Accessor ELECTION_CONNECTIONS = Accessor.of("senderWorkerMap", MANAGER);
  static final Accessor MESSAGE_SENDER = Accessor.of("sid", MANAGER + "$Message");

  static final Accessor LEADER_PEER = Accessor.of("self", QUORUM + "Leader");
  static final Accessor LAST_PROPOSED = Accessor.of("lastProposed", QUORUM + "Leader");
  static final Accessor LAST_COMMITTED = Accessor.of("lastCommitted", QUORUM + "Leader");

  private static final String HANDLER = QUORUM + "LearnerHandler";
  static final Accessor LEARNER_ID = Accessor.of("sid", HANDLER);
  static final Accessor FORWARDING_SINCE = Accessor.of("leaderLastZxid", HANDLER);
  static final Accessor PACKETS_RECEIVED = Accessor.of("packetsReceived", HANDLER);

  static final Accessor SERVER_DATABASE = Accessor.of("zkDb", SERVER + "ZooKeeperServer");
  static final Accessor LAST_APPLIED =
      Accessor.of("getDataTreeLastProcessedZxid", SERVER + "ZKDatabase");

  private static final String HEADER = "org.apache.zookeeper.txn.TxnHeader";
  static final Accessor REQUEST_HEADER = Accessor.of("getHdr", SERVER + "Request");
  static final Accessor ZXID = Accessor.of("getZxid", HEADER);
  static final Accessor TIME = Accessor.of("getTime", HEADER);
  static final Accessor TYPE = Accessor.of("getType", HEADER);
  static final Accessor CXID = Accessor.of("getCxid", HEADER);

  private ZkAccessors() {}
}
