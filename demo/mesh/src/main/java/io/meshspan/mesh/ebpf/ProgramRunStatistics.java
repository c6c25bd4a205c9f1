package io.meshspan.mesh.ebpf;

/** The number of runs of a program and their total duration. */
record ProgramRunStatistics(long runs, long nanos) {
  static final ProgramRunStatistics NONE = new ProgramRunStatistics(0, 0);

  ProgramRunStatistics since(ProgramRunStatistics before) {
    return new ProgramRunStatistics(runs - before.runs, nanos - before.nanos);
  }
}
