package io.meshspan.demo.load.mesh;

import io.meshspan.api.ebpf.BufferReadSpan;
import io.meshspan.api.ebpf.BufferType;
import io.meshspan.api.ebpf.EbpfRuntime;
import io.meshspan.api.ebpf.ProbeTriggerSpan;
import io.meshspan.api.ebpf.ProbeType;
import io.meshspan.api.ebpf.ProgramCompilationSpan;
import io.meshspan.api.ebpf.ProgramExecutionSpan;
import java.util.List;

/** eBPF programs that observe a node, and reads of their buffers. */
final class EbpfScenarios extends Scenarios {
  private static final List<String> PROGRAMS =
      List.of("count_syscalls", "tcp_retransmit", "disk_latency", "run_queue");
  private static final ZipfDistribution<String> SYSCALLS =
      ZipfDistribution.of(
          1.0, List.of("futex", "epoll_wait", "read", "write", "sendmsg", "recvmsg", "fdatasync"));
  private static final ZipfDistribution<Probe> PROBES =
      ZipfDistribution.of(
          1.0,
          List.of(
              new Probe(ProbeType.TRACEPOINT, "raw_syscalls:sys_enter", "on_sys_enter"),
              new Probe(ProbeType.KPROBE, "tcp_sendmsg", "on_tcp_sendmsg"),
              new Probe(ProbeType.FENTRY, "vfs_write", "on_vfs_write"),
              new Probe(ProbeType.TRACEPOINT, "tcp:tcp_retransmit_skb", "on_retransmit")));

  EbpfScenarios(ScenarioContext context) {
    super(context);
  }

  /** A run of a program: probes fire, and their events are read. */
  void execution() {
    SimulatedNode node = context.anyNode();
    String program = random.oneOf(PROGRAMS);
    try (ProgramExecutionSpan span = node.meshspan().ebpf().programExecution(program)) {
      for (int i = random.between(2, 6); i > 0; i--) {
        probe(node);
        read(node);
      }
      context.take(node, 2_000);
      long runs = random.around(1_200);
      span.eventsCount(runs / 2).programRuns(runs).programRunTime(runs * 150);
      span.runtime(EbpfRuntime.KERNEL);
    }
  }

  /** A program is compiled, verified, attached and read for the first time. */
  void compilation() {
    SimulatedNode node = context.anyNode();
    String program = random.oneOf(PROGRAMS);
    try (ProgramCompilationSpan span =
        node.meshspan().ebpf().programCompilation(program, "6.1.0-35-amd64")) {
      context.take(node, 40_000);
      long instructions = random.around(200);
      span.programType("tracepoint").programInstructions(instructions);
      span.programSize(8 * instructions).runtime(EbpfRuntime.USER_SPACE);
      if (!context.fails(span, SimulatedFailure.OVERLOADED, "the verifier")) {
        for (int i = random.between(3, 8); i > 0; i--) {
          probe(node);
        }
        read(node);
      }
    }
  }

  void read(SimulatedNode node) {
    BufferType type = random.happens(0.8) ? BufferType.RING : BufferType.PERF;
    try (BufferReadSpan span = node.meshspan().ebpf().bufferRead(type, "events")) {
      context.take(node, 150);
      span.eventsCount(random.around(300)).runtime(EbpfRuntime.USER_SPACE);
      span.eventsLost(random.happens(0.03) ? random.around(12) : 0);
      if (random.happens(0.2)) {
        span.syscall(random.oneOf(SYSCALLS), random.around(41_000), 0);
      }
      context.fails(span, SimulatedFailure.CLOSED, node.name());
    }
  }

  private void probe(SimulatedNode node) {
    Probe probe = random.oneOf(PROBES);
    try (ProbeTriggerSpan span =
        node.meshspan().ebpf().probeTrigger(probe.type(), probe.place(), probe.function())) {
      context.take(node, 12);
      long pid = random.between(400, 4_000);
      span.eventsCount(1).processPid(pid).threadId(pid + random.between(0, 40));
      span.runtime(EbpfRuntime.KERNEL);
      if (random.happens(0.3)) {
        long result = random.happens(0.02) ? -11 : 0;
        span.syscall(random.oneOf(SYSCALLS), random.around(9_000), result);
      }
    }
  }

  private record Probe(ProbeType type, String place, String function) {}
}
