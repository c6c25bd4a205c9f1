package io.meshspan.diagnosis.installation;

import static io.meshspan.diagnosis.installation.Part.DAY;
import static io.meshspan.diagnosis.installation.Part.HOUR;

/**
 * What operators do to a ring in the week. Nodes are numbered from 0: node {@code size} joins, and
 * the one before it is decommissioned.
 */
record RingMaintenance(int size) {
  static final int JOIN = DAY + 10 * HOUR;
  static final int SCHEMA_CHANGE = 2 * DAY + 11 * HOUR;
  static final int UPGRADE = 3 * DAY + 9 * HOUR;
  static final int DECOMMISSION = 4 * DAY + 14 * HOUR;
  static final int STREAMING = 40 * 60;

  enum State {
    ABSENT,
    JOINING,
    NORMAL,
    LEAVING,
    LEFT,
    STOPPED,
    RESTARTING;

    boolean isRunning() {
      return this != ABSENT && this != RESTARTING;
    }

    boolean isGossiping() {
      return this == JOINING || this == NORMAL || this == LEAVING;
    }

    boolean isExpectedBack() {
      return this == STOPPED || this == RESTARTING;
    }
  }

  State stateOf(int node, int second) {
    if (node == size && second < JOIN + STREAMING) {
      return second < JOIN ? State.ABSENT : State.JOINING;
    }
    if (node == size - 1 && second >= DECOMMISSION) {
      int sinceLeft = second - DECOMMISSION - STREAMING;
      return sinceLeft < 0 ? State.LEAVING : sinceLeft < 60 ? State.LEFT : State.ABSENT;
    }
    int sinceDrain = second - drainOf(node);
    if (sinceDrain < 0 || sinceDrain >= 70) {
      return State.NORMAL;
    }
    return sinceDrain < 10 ? State.STOPPED : sinceDrain < 60 ? State.RESTARTING : State.JOINING;
  }

  int drainOf(int node) {
    return UPGRADE + 180 * node;
  }

  int runOf(int node, int second) {
    return second < drainOf(node) + 60 ? 1 : 2;
  }

  String schemaOf(int node, int second) {
    return second < SCHEMA_CHANGE + node % 8 ? "54e17321" : "9b0c44af";
  }
}
