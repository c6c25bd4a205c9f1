package io.meshspan.instrumentation.zookeeper;

/** The phases of Zab, named as in ZooKeeper's {@code ZabState}. Only the last serves clients. */
enum ZabPhase {
  ELECTION,
  DISCOVERY,
  SYNCHRONIZATION,
  BROADCAST;

  static ZabPhase of(Object zabState) {
    return valueOf(((Enum<?>) zabState).name());
  }
}
