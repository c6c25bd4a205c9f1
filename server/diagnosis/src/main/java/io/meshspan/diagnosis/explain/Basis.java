package io.meshspan.diagnosis.explain;

/** What a possible root cause rests on, from the weakest to the strongest. */
public enum Basis {
  /** It only says more about the harm. */
  SYMPTOM(0),
  /** The bad requests share a hot spot, a replica or a version. A starved process has one too. */
  PATTERN(1),
  /** A node has logged an exception, which may as well follow from the fault. */
  ERROR(1),
  /** A JVM shows a lock, a full pool, a client's load or a changed setting. */
  CLUE(2),
  /** A node has lost enough CPU time to account for the finding. */
  STARVATION(2),
  /** A JVM shows what stops all work, such as a full heap or a blocked disk. */
  BLOCKING(3),
  /** Samples show where the threads of the bad requests are blocked. */
  SAMPLES(4),
  /** A comparison of callers proves which component is at fault. */
  COMPONENT(5),
  /** Spans prove which statement, caller or pool holds up the rest. */
  CULPRIT(6),
  /** A consumer fails on the same record again and again. */
  FAILURE(7);

  private final int rank;

  Basis(int rank) {
    this.rank = rank;
  }

  boolean outranks(Basis other) {
    return rank > other.rank;
  }
}
