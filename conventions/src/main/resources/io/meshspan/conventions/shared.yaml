# yaml-language-server: $schema=registry.schema.json
groups:
  - id: registry.shared
    type: attribute_group
    display_name: Shared attributes
    stability: development
    brief: Attributes that several families use, or that OpenTelemetry defines.
    attributes:
      - id: mesh.node.id
        type: string
        strict: keep
        brief: ID of the node on which the operation ran, as used in its cluster.
        note: Any span may have it. If absent, the resource's value applies.
        examples: [node-3, relay-berlin-2]
        java: nodeId
        stability: development
      - id: mesh.member.id
        type: string
        strict: keep
        brief: The ID by which the span's other attributes name its sender, such as an address.
        note: Set it if it differs from `mesh.node.id`.
        examples: ["10.0.0.7:7800"]
        java: memberId
        stability: development
      - id: mesh.client.id
        type: string
        strict: hash
        brief: The name that a client of a node gives itself.
        examples: [log-shipper]
        java: clientId
        stability: development
      - id: mesh.client.user
        type: string
        strict: hash
        brief: The client's user.
        note: >-
          Set it only for a user that the node knows. Any other name may be a password in the wrong
          field.
        examples: [accounting]
        java: user
        stability: development
      - id: mesh.client.address
        type: string
        strict: hash
        brief: IP address of the client; one of them if it has several.
        examples: [10.2.0.14]
        java: address
        stability: development
      - id: code.function.name
        type: string
        strict: code
        brief: A method, with its class and package.
        note: Defined by OpenTelemetry.
        examples: [com.example.Journal.append]
        java: function
        stability: development
      - id: code.line.number
        type: int
        brief: Line in the source file.
        note: Defined by OpenTelemetry.
        examples: [42]
        java: line
        stability: development
      - id: code.stacktrace
        type: string
        strict: stack
        brief: A stack, with one frame on each line.
        note: Defined by OpenTelemetry.
        examples: ["at com.example.Journal.append(Journal.java:42)"]
        java: stacktrace
        stability: development
      - id: exception.message
        type: string
        strict: text
        brief: The exception's message.
        note: Defined by OpenTelemetry.
        examples: [No space left on device]
        java: exceptionMessage
        stability: development
      - id: exception.stacktrace
        type: string
        strict: stack
        brief: The exception's stack.
        note: Defined by OpenTelemetry.
        examples: ["at com.example.Journal.append(Journal.java:42)"]
        java: exceptionStacktrace
        stability: development
      - id: exception.type
        type: string
        strict: code
        brief: The exception's class.
        note: Defined by OpenTelemetry.
        examples: [java.io.IOException]
        java: exceptionType
        stability: development
      - id: jvm.gc.cause
        type: string
        strict: keep
        brief: Why the garbage collector ran.
        note: Defined by OpenTelemetry.
        examples: [Allocation Failure]
        java: gcCause
        stability: development
      - id: jvm.gc.name
        type: string
        strict: keep
        brief: Name of the garbage collector.
        note: Defined by OpenTelemetry.
        examples: [G1 Old Generation]
        java: gcName
        stability: development
      - id: messaging.consumer.group.name
        type: string
        strict: hash
        brief: Name of the consumer group.
        note: Defined by OpenTelemetry.
        examples: [billing]
        java: group
        stability: development
      - id: messaging.destination.name
        type: string
        strict: hash
        brief: Name of the topic.
        note: Defined by OpenTelemetry.
        examples: [orders]
        java: topic
        stability: development
      - id: messaging.destination.partition.id
        type: string
        strict: code
        brief: ID of the partition within its topic.
        note: Defined by OpenTelemetry.
        examples: ["3"]
        java: partition
        stability: development
      - id: messaging.message.id
        type: string
        strict: hash
        brief: ID of the message, the same on every hop.
        note: Defined by OpenTelemetry.
        examples: ["01JD8Z6T3Q", m-48213]
        java: messageId
        stability: development
      - id: messaging.message.envelope.size
        type: int
        brief: Size of the message on the link, including headers.
        note: Defined by OpenTelemetry.
        unit: By
        min: 0
        examples: [1420]
        java: messageSize
        stability: development
      - id: process.exit.code
        type: int
        brief: Exit code of the process.
        note: Defined by OpenTelemetry.
        examples: [143]
        java: exitCode
        stability: development
      - id: process.pid
        type: int
        brief: Process ID of the observed process.
        note: Defined by OpenTelemetry.
        min: 0
        examples: [4711]
        stability: development
      - id: thread.id
        deprecated: {reason: renamed, renamed_to: ebpf.thread.id}
      - id: thread.name
        type: string
        strict: hash
        brief: Name of a thread.
        note: Defined by OpenTelemetry.
        examples: [request-handler-3]
        java: threadName
        stability: development
      - id: tls.cipher
        type: string
        strict: code
        brief: Negotiated cipher suite, by its IANA name.
        note: Defined by OpenTelemetry.
        examples: [TLS_AES_256_GCM_SHA384]
        stability: development
      - id: tls.protocol.version
        type: string
        strict: code
        brief: Negotiated TLS version.
        note: Defined by OpenTelemetry.
        examples: ["1.3", "1.2"]
        stability: development
      - id: tls.resumed
        type: boolean
        brief: Whether the handshake resumed an earlier session and so exchanged no certificates.
        note: Defined by OpenTelemetry. TLS 1.3 resumes by pre-shared key (RFC 8446 §2.2).
        examples: [false]
        java: sessionResumed
        stability: development
