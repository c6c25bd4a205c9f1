package io.meshspan.demo.load.mesh;

import io.meshspan.api.propagation.TraceContext;

/** Base class of each family's scenarios. */
abstract class Scenarios {
  final ScenarioContext context;
  final RandomSource random;

  Scenarios(ScenarioContext context) {
    this.context = context;
    this.random = context.random();
  }

  /** The trace context as another node receives it. */
  static TraceContext received(TraceContext sent) {
    return TraceContext.fromBytes(sent.toBytes());
  }
}
