package io.meshspan.query.traceql.ast;

import java.util.List;

/** Stages separated by {@code |}. */
public record SpansetPipeline(List<PipelineStage> stages) {
  public SpansetPipeline {
    stages = List.copyOf(stages);
  }
}
