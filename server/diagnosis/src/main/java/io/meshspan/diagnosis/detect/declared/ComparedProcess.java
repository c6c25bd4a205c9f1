package io.meshspan.diagnosis.detect.declared;

import io.meshspan.diagnosis.support.Times;
import io.meshspan.diagnosis.topology.node.ProcessRun;
import java.util.List;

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

  /** The same, before its latest batch. */
  long earlierClockOffset = Long.MAX_VALUE;

  /** Equal for processes that have sent an equal hash, and so have the same redaction key. */
  int hashKey;

  long usedAt;

  // The latest end of its calls, and the most by which a recent one was behind that.
  long latestEnd;
  long disorder;
  long disorderAt;

  // Its latest key and value, in an invariant whose keys rise within a run.
  int keyRun = -1;
  double index;
  ReportedValue value;

  // Its latest list of members, and when that was last resolved.
  List<String> listed = List.of();
  long listedAt = Times.NEVER;

  /** Whether its own list lacks it, as that of an observer or a removed server does. */
  boolean isOutsider;

  ComparedProcess(ProcessRun run, int number) {
    this.run = run;
    this.hashKey = number;
  }

  boolean runsBeside(ComparedProcess other) {
    return !run.equals(other.run) && run.overlaps(other.run);
  }
}
