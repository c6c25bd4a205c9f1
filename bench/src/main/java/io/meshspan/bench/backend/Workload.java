package io.meshspan.bench.backend;

/** Which spans a backend gets, and what queries look for in them. */
@SuppressWarnings("ImmutableEnumChecker") // a tag is immutable
enum Workload {
  /** Typed spans of protocols, with short values. */
  MESH(
      "node-1",
      new Tag("mesh.message.type", "sensor_reading"),
      new Tag("contract.call.outcome", "out_of_gas"),
      "{name=\"mape_k.cycle\"} >> {name=\"crdt.merge\" && duration>1ms}"),

  /** HTTP and SQL spans with long values. */
  SERVICES(
      "service-1",
      new Tag("db.system.name", "postgresql"),
      new Tag("error.type", LongValues.RARE_ERROR),
      "{name=\"GET\"} >> {name=\"SELECT things7\" && duration>1ms}");

  final String service;
  final Tag frequent;
  final Tag rare;

  /** TraceQL for one span below another. */
  final String structure;

  Workload(String service, Tag frequent, Tag rare, String structure) {
    this.service = service;
    this.frequent = frequent;
    this.rare = rare;
    this.structure = structure;
  }

  /** An attribute of spans with a text. */
  record Tag(String key, String value) {
    String json() {
      return "{\"%s\":\"%s\"}".formatted(key, value);
    }

    String traceQl() {
      return "{span.%s=\"%s\"}".formatted(key, value);
    }
  }
}
