package io.meshspan.backend.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.api.parameters.JaegerTagRules;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.AttributeValue;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Scope;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.Status;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jaeger's meaning of tags, one key and value at a time. */
final class JaegerTagRulesTest {
  private final Span span =
      Span.builder(new TraceId(0, 1), new SpanId(1), "raft.commit")
          .times(1, 2)
          .kind(SpanKind.CLIENT)
          .status(new Status(Status.Code.ERROR, "lost"))
          .traceState("s=2")
          .attributes(
              List.of(
                  Attribute.of("raft.term", 7),
                  new Attribute("ratio", new AttributeValue.DoubleValue(0.5)),
                  new Attribute("twelve", new AttributeValue.DoubleValue(12)),
                  new Attribute("on", new AttributeValue.BoolValue(true)),
                  new Attribute(
                      "peers",
                      new AttributeValue.ArrayValue(
                          List.of(
                              new AttributeValue.StringValue("a\"b"),
                              new AttributeValue.LongValue(1))))))
          .events(List.of(new Event("vote", 1, List.of(Attribute.of("peer", "node-2")), 0)))
          .links(
              List.of(
                  new Link(
                      new TraceId(0, 2),
                      new SpanId(2),
                      "",
                      List.of(Attribute.of("why", "retry")),
                      0)))
          .scope(new Scope("io.meshspan", "0.1", List.of(Attribute.of("kit", "x"))))
          .resource(
              new Resource(
                  List.of(Attribute.of("service.name", "node-1"), Attribute.of("zone", "east"))))
          .build();

  @ParameterizedTest(name = "{0}={1}: {2}")
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "raft.term | 7 | true",
        "raft.term | 7.0 | false",
        "ratio | 0.5 | true",
        "twelve | 12 | true",
        "on | true | true",
        "on | True | false",
        "peers | [\"a\\\"b\",1] | true",
        "peer | node-2 | true",
        "why | retry | true",
        "kit | x | true",
        "zone | east | true",
        "resource.zone | east | true",
        "resource.kit | x | false",
        "service.name | node-1 | true",
        "error | true | true",
        "error | false | false",
        "error | yes | false",
        "span.status | error | true",
        "span.kind | Client | true",
        "span.kind | server | false",
        "scope.name | io.meshspan | true",
        "scope.version | 0.2 | false",
        "otel.status_code | ERROR | true",
        "otel.status_description | lost | true",
        "otel.scope.name | io.meshspan | true",
        "w3c.tracestate | s=2 | true",
        "event | vote | true",
        "event | veto | false",
        "nobody | has | false",
      })
  void findsTagsWhereJaegerDoes(String key, String value, boolean found) {
    assertThat(JaegerTagRules.predicate(Map.of(key, value)).test(span)).isEqualTo(found);
  }
}
