# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.ebpf
    type: attribute_group
    display_name: eBPF programs
    stability: development
    brief: Verified programs that observe a system from inside its kernel.
    note: The attribute ebpf.runtime tells whether the kernel or an interpreter ran the program.
    source: >-
      RFC 9669, BPF Instruction Set Architecture; Linux kernel documentation, Documentation/bpf
    attributes:
      - id: ebpf.program.name
        type: string
        strict: code
        brief: Name of the program; the kernel keeps its first 15 characters.
        examples: [count_syscalls]
        stability: development
      - id: ebpf.program.type
        type: string
        strict: code
        brief: >-
          Program type. It determines where the program can be attached and which helpers it can
          call.
        examples: [tracepoint, kprobe, socket_filter, xdp]
        stability: development
      - id: ebpf.program.instructions
        type: int
        brief: Number of instructions in the program, before JIT compilation.
        unit: "{instruction}"
        min: 0
        examples: [212]
        stability: development
      - id: ebpf.program.size
        type: int
        brief: Size of the program's bytecode; 8 bytes per basic instruction.
        unit: By
        min: 0
        examples: [1696]
        stability: development
      - id: ebpf.program.run_time
        type: int
        brief: Total run time of the program over all its runs.
        note: In the kernel, run_time_ns of struct bpf_prog_info, which needs BPF_ENABLE_STATS.
        unit: ns
        min: 0
        examples: [184000]
        stability: development
      - id: ebpf.program.runs
        type: int
        brief: Number of times that the program ran.
        note: In the kernel, run_cnt of struct bpf_prog_info, which needs BPF_ENABLE_STATS.
        unit: "{run}"
        min: 0
        examples: [1200]
        stability: development
      - id: ebpf.kernel.version
        type: string
        strict: code
        brief: Release of the kernel that the program is compiled and verified for.
        examples: ["6.1.0-35-amd64"]
        stability: development
      - id: ebpf.probe.type
        type:
          members:
            - id: kprobe
              value: kprobe
              brief: Breakpoint at a kernel instruction, usually the entry of a function.
              stability: development
            - id: kretprobe
              value: kretprobe
              brief: Return from a kernel function.
              stability: development
            - id: uprobe
              value: uprobe
              brief: Breakpoint at an instruction of a user-space program or library.
              stability: development
            - id: uretprobe
              value: uretprobe
              brief: Return from a user-space function.
              stability: development
            - id: tracepoint
              value: tracepoint
              brief: Static hook in the kernel's source, with named arguments.
              stability: development
            - id: raw_tracepoint
              value: raw_tracepoint
              brief: Tracepoint with the kernel's raw arguments; cheaper.
              stability: development
            - id: fentry
              value: fentry
              brief: >-
                Entry of a kernel function through a BPF trampoline, with typed arguments; needs
                BTF.
              stability: development
        brief: Mechanism that attaches the probe.
        examples: [tracepoint]
        stability: development
      - id: ebpf.probe.name
        type: string
        strict: hash
        brief: Location of the probe, in the notation of its mechanism.
        examples: ["raw_syscalls:sys_enter", tcp_sendmsg]
        stability: development
      - id: ebpf.probe.function
        type: string
        strict: code
        brief: Function of the BPF program that runs when the probe is hit.
        examples: [on_sys_enter]
        stability: development
      - id: ebpf.events.count
        type: int
        brief: Number of events that the program delivered or the reader received.
        unit: "{event}"
        min: 0
        examples: [300]
        stability: development
      - id: ebpf.events.lost
        type: int
        brief: Number of events lost because the buffer was full.
        unit: "{event}"
        min: 0
        examples: [0, 12]
        stability: development
      - id: ebpf.buffer.type
        type:
          members:
            - id: perf
              value: perf
              brief: One ring per CPU (BPF_MAP_TYPE_PERF_EVENT_ARRAY); events are ordered per CPU.
              stability: development
            - id: ring
              value: ring
              brief: >-
                One ring for all CPUs (BPF_MAP_TYPE_RINGBUF, since Linux 5.8); events are ordered.
              stability: development
        brief: Type of the buffer between the kernel and the reader.
        examples: [ring]
        stability: development
      - id: ebpf.buffer.name
        type: string
        strict: code
        brief: Name of the buffer's map.
        examples: [events]
        stability: development
      - id: ebpf.runtime
        type:
          members:
            - id: kernel
              value: kernel
              brief: The kernel's virtual machine or JIT compiler.
              stability: development
            - id: user_space
              value: user_space
              brief: >-
                An interpreter in a process: the same bytecode, but without the kernel's events.
              stability: development
        brief: Runtime that executed the program.
        examples: [kernel]
        java_enum: EbpfRuntime
        stability: development
      - id: ebpf.thread.id
        type: int
        brief: Kernel task ID of the observed thread.
        note: Not OpenTelemetry's thread.id, which is the JVM's number for a thread.
        min: 0
        examples: [4719]
        stability: development
      - id: ebpf.syscall.name
        type: string
        strict: code
        brief: Name of the system call.
        examples: [openat, futex]
        stability: development
      - id: ebpf.syscall.duration
        type: int
        brief: Time from the entry into the system call to its return.
        unit: ns
        min: 0
        examples: [41200]
        stability: development
      - id: ebpf.syscall.return_value
        type: int
        brief: Return value of the system call; a negative number is a negated errno.
        unit: "1"
        examples: [0, -2]
        stability: development

  - id: span.ebpf.compile
    type: span
    java: programCompilation
    span_kind: internal
    stability: development
    brief: Compilation of a program to BPF bytecode, its verification, and its loading for a kernel.
    source: Linux eBPF system call, BPF_PROG_LOAD; Documentation/bpf/verifier.rst; RFC 9669
    attributes:
      - ref: ebpf.program.name
        requirement_level: required
      - ref: ebpf.kernel.version
        requirement_level: required
      - ref: ebpf.program.type
        requirement_level: recommended
      - ref: ebpf.program.instructions
        requirement_level: recommended
      - ref: ebpf.program.size
        requirement_level: recommended
      - ref: ebpf.runtime
        requirement_level: recommended
    events: [ebpf.syscall]

  - id: span.ebpf.execute
    type: span
    java: programExecution
    span_kind: internal
    stability: development
    brief: >-
      Execution of a program: a single run, or all runs within a period.
    source: Linux eBPF system call, BPF_PROG_TEST_RUN and BPF_ENABLE_STATS; RFC 9669
    attributes:
      - ref: ebpf.program.name
        requirement_level: required
      - ref: ebpf.events.count
        requirement_level: recommended
      - ref: ebpf.program.run_time
        requirement_level: recommended
      - ref: ebpf.program.runs
        requirement_level: recommended
      - ref: ebpf.runtime
        requirement_level: recommended
    events: [ebpf.syscall]

  - id: span.ebpf.probe
    type: span
    java: probeTrigger
    span_kind: internal
    stability: development
    brief: Hit of a probe, and the run of the program that is attached to it.
    source: Linux Documentation/trace/kprobes.rst, uprobetracer.rst and tracepoints.rst
    attributes:
      - ref: ebpf.probe.type
        requirement_level: required
      - ref: ebpf.probe.name
        requirement_level: required
      - ref: ebpf.probe.function
        requirement_level: required
      - ref: ebpf.events.count
        requirement_level: recommended
      - ref: process.pid
        requirement_level: recommended
      - ref: ebpf.thread.id
        requirement_level: recommended
      - ref: ebpf.runtime
        requirement_level: recommended
    events: [ebpf.syscall]

  - id: span.ebpf.buffer_read
    type: span
    java: bufferRead
    span_kind: consumer
    stability: development
    brief: Reading of the events that programs wrote into a buffer shared with the kernel.
    source: perf_event_open(2), section MMAP layout; Linux Documentation/bpf/ringbuf.rst
    attributes:
      - ref: ebpf.buffer.type
        requirement_level: required
      - ref: ebpf.buffer.name
        requirement_level: required
      - ref: ebpf.events.count
        requirement_level: recommended
      - ref: ebpf.events.lost
        requirement_level: recommended
      - ref: ebpf.runtime
        requirement_level: recommended
    events: [ebpf.syscall]

  - id: event.ebpf.syscall
    type: event
    name: ebpf.syscall
    stability: development
    brief: System call that the kernel saw on the calling thread while the span was running.
    note: Added to the innermost running span, of any family.
    attributes:
      - ref: ebpf.syscall.name
        requirement_level: recommended
      - ref: ebpf.syscall.duration
        requirement_level: recommended
      - ref: ebpf.syscall.return_value
        requirement_level: recommended

  - id: metric.ebpf.events.lost
    type: metric
    metric_name: ebpf.events.lost
    instrument: counter
    unit: "{event}"
    stability: development
    brief: Events lost because a buffer was full.
    from:
      spans: [ebpf.buffer_read]
      attribute: ebpf.events.lost

  - id: finding.full-buffer
    type: finding
    stability: development
    role: fault
    severity: warning
    follows: [downtime]
    title: eBPF events lost
    brief: A node's eBPF buffer overflows, so events are lost.
    check: Enlarge the buffer, or read it more often.
    next: Increase the eBPF buffer size on {subject}, or poll the buffer more often.
    sentence: >-
      {subject} lost {ebpf.events.lost} eBPF events: its buffer is full.
    evidence:
      - {span: ebpf.buffer_read, attribute: ebpf.events.lost, above: 0}

view:
  - {title: Program runs, figure: true, span: ebpf.execute, value: ebpf.program.runs, statistic: sum}
  - {title: "Run time, all programs", figure: true, span: ebpf.execute, value: ebpf.program.run_time, statistic: sum}
  - {title: Events read, figure: true, span: ebpf.buffer_read, value: ebpf.events.count, statistic: sum}
  - {title: Events lost, figure: true, span: ebpf.buffer_read, value: ebpf.events.lost, statistic: sum}
  - {title: Runs, table: Programs, span: ebpf.execute, value: ebpf.program.runs, statistic: sum, by: &program [ebpf.program.name, ebpf.runtime]}
  - {title: Time per run, table: Programs, span: ebpf.execute, value: ebpf.program.run_time, per: ebpf.program.runs, by: *program}
  - {title: Total time, table: Programs, span: ebpf.execute, value: ebpf.program.run_time, statistic: sum, by: *program}
  - {title: Events, table: Programs, span: ebpf.execute, value: ebpf.events.count, statistic: sum, by: *program}
  - {title: Events lost, span: ebpf.buffer_read, value: ebpf.events.lost, statistic: sum, findings: [full-buffer]}
  - {title: Events per read, span: ebpf.buffer_read, value: ebpf.events.count}
  - {title: Program runs per report, span: ebpf.execute, value: ebpf.program.runs, by: *program}
  - {title: "Program run time, mean", span: ebpf.execute, value: ebpf.program.run_time, per: ebpf.program.runs, by: *program}
  - {title: Program events per report, span: ebpf.execute, value: ebpf.events.count, by: *program}
