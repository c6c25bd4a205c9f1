package io.meshspan.diagnosis.detect.declared;

import io.meshspan.diagnosis.topology.node.ProcessRun;

/** A process whose spans an invariant compares. */
final class ComparedProcess {
  final ProcessRun run;

  /** The name by which its peers list it. */
  String memberId = "";

  /**
   * The least time from a span's end to its arrival. It is the offset of its node's clock, if any
   * of the node's spans has arrived promptly.
   */
  long clockOffset = Long.MAX_VALUE;

  /** Equal for processes that have sent an equal hash, and so have the same redaction key. */
  int hashKey;

  long usedAt;

  ComparedProcess(ProcessRun run, int number) {
    this.run = run;
    this.hashKey = number;
  }
}
