package io.meshspan.instrumentation.zookeeper;

/** The phases of Zab, named as in ZooKeeper's {@code ZabState}. Only the last serves clients. */
enum Phase {
  ELECTION,
  DISCOVERY,
  SYNCHRONIZATION,
  BROADCAST;

  static Phase of(Object zabState) {
    return valueOf(((Enum<?>) zabState).name());
  }
}
