package io.meshspan.bench.requests;

import io.meshspan.bench.process.JavaProcess;
import java.util.ArrayList;
import java.util.List;

/** What traces the service. */
enum TracingSetup {
  NONE("nothing", "service.jar", null),
  SPRING_BOOT("Spring Boot's OpenTelemetry starter", "service-spring-boot.jar", NONE),
  STARTER("Meshspan's starter", "service-meshspan.jar", SPRING_BOOT),
  AGENT("OpenTelemetry's Java agent", "service.jar", NONE),
  EXTENSION("the agent with Meshspan's extension", "service.jar", AGENT);

  private final String text;
  private final String jar;
  private final TracingSetup baseline;

  TracingSetup(String text, String jar, TracingSetup baseline) {
    this.text = text;
    this.jar = jar;
    this.baseline = baseline == null ? this : baseline;
  }

  /** What it is compared with. */
  TracingSetup baseline() {
    return baseline;
  }

  /** The arguments of {@code java}. */
  List<String> arguments() {
    List<String> arguments = new ArrayList<>();
    if (this == AGENT || this == EXTENSION) {
      arguments.add(JavaProcess.agentOption());
    }
    if (this == EXTENSION) {
      arguments.add(JavaProcess.AGENT_EXTENSION);
    }
    arguments.addAll(List.of("-Xmx256m", "-jar", "bench/service/target/" + jar));
    return arguments;
  }

  @Override
  public String toString() {
    return text;
  }
}
