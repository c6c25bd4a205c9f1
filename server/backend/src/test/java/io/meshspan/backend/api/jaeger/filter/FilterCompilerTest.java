package io.meshspan.backend.api.jaeger.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.backend.Client;
import io.meshspan.backend.api.parameters.InvalidParameterException;
import io.meshspan.query.search.SpanFilter;
import io.meshspan.store.model.Attribute;
import io.meshspan.store.model.Event;
import io.meshspan.store.model.Link;
import io.meshspan.store.model.Resource;
import io.meshspan.store.model.Span;
import io.meshspan.store.model.SpanId;
import io.meshspan.store.model.SpanKind;
import io.meshspan.store.model.TraceId;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Expectations are from Jaeger's RFC 0005, sections 5.1 to 5.5. */
final class FilterCompilerTest {
  private static final Span SPAN =
      Span.builder(new TraceId(0, 0xab), new SpanId(1), "checkout")
          .times(1_000, 3_000)
          .kind(SpanKind.SERVER)
          .resource(
              new Resource(
                  List.of(Attribute.of("service.name", "shop"), Attribute.of("zone", "b"))))
          .attributes(
              List.of(
                  Attribute.of("code", 500), Attribute.of("text", "9"), Attribute.of("zone", "a")))
          .events(
              List.of(
                  new Event("early", 1_100, List.of(Attribute.of("try", 1)), 0),
                  new Event("late", 2_900, List.of(), 0)))
          .links(List.of(Link.to(new TraceId(0, 5), new SpanId(6))))
          .build();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "eq(@code 500)",
        "eq(@code 500#int)",
        "gt(@code 99.5)",
        "lt(99 @code)",
        "lt(@text 500)",
        "gt(@text 500#string)",
        "eq(@zone b)",
        "ne(span@zone b)",
        "not(eq(@none 1))",
        "eq(@error false)",
        "eq(@span.kind server)",
        "in(@code [404,500#int)",
        "not_in(span$kind [client)",
        "in(span$duration [2us)",
        "eq(span$traceID AB)",
        "eq(link$spanID 6)",
        "eq(span$status unset)",
        "regex(span$name eck.)",
        "lt(span$startTime span$endTime)",
        "lte(span$startTime 1970-01-01T00:00:00.000001Z)",
        "or(eq(@code 1) eq(resource$service shop))",
        "and(eq(event$name early) gt(event$timeSinceStart 1us))",
        "some(*event ne(event$name early))",
        "exists(event@try)",
        "eq(1 1)"
      })
  void matchesAndLetsTheStoreFindTheSpan(String filter) {
    assertThat(compile(filter).matches()).accepts(SPAN);
    assertThat(compile(filter).required().test(SPAN)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "eq(@code 500#string)",
        "eq(@text 9#int)",
        "ne(@none 1)",
        "not_in(@none [1#int)",
        "ne(@zone a)",
        "eq(resource@zone a)",
        "exists(@try)",
        "exists(@error)",
        "eq(@error true)",
        "exists(span$parentSpanID)",
        "gt(span$duration 2us)",
        "regex(span$name CHECK)",
        "some(*event and(eq(event$name early) gt(event$timeSinceStart 1us)))"
      })
  void doesNotMatch(String filter) {
    assertThat(compile(filter).matches()).rejects(SPAN);
  }

  @ParameterizedTest
  @CsvSource({
    "EQ(@a 1), none of",
    "eq(@a), two arguments",
    "not(@a), call",
    "eq(trace@a 1), none of",
    "eq(span$size 1), unknown field",
    "gt(span$duration 5), not a duration",
    "eq(span$kind SERVER), none of",
    "gt(span$kind server), no order",
    "eq(span$name span$duration), cannot compare",
    "eq(@a x#int), not of type int",
    "in(@a [1), needs a",
    "regex(@a +), regular expression",
    "some(*link some(*link exists(@a))), inside another",
    "exists(scope$schemaURL), not stored"
  })
  void refusesWithTheCause(String filter, String cause) {
    assertThatThrownBy(() -> compile(filter))
        .isInstanceOf(InvalidParameterException.class)
        .hasMessageContaining(cause);
  }

  @Test
  void callsNestTwentyLevelsDeep() {
    String deepest = "not(".repeat(19) + "exists(@none" + ")".repeat(20);
    assertThat(compile(deepest).matches()).accepts(SPAN);
    assertThatThrownBy(() -> compile("not(" + deepest + ")")).hasMessageContaining("20 levels");
  }

  /**
   * Short forms: {@code level@key}, {@code level$field}, {@code *level}, {@code value#type}, {@code
   * [a,b#type}.
   */
  private static SpanFilter compile(String filter) {
    String json =
        Pattern.compile("[^ ()]+\\(?")
            .matcher(filter)
            .replaceAll(term -> json(term.group()))
            .replace(")", "]}}")
            .replace(' ', ',')
            .replace('\'', '"');
    return FilterCompiler.compile(FilterJson.parse(Client.parse(json).get("call").toString()));
  }

  private static String json(String term) {
    String[] parts = (term + "#").split("[@$#(]", -1);
    if (term.endsWith("(")) {
      return "{'call':{'op':'%s','args':[".formatted(parts[0]);
    } else if (term.contains("@")) {
      return "{'attr':{'level':'%s','key':'%s'}}".formatted(parts[0], parts[1]);
    } else if (term.contains("$")) {
      return "{'field':{'level':'%s','name':'%s'}}".formatted(parts[0], parts[1]);
    } else if (term.startsWith("*")) {
      return "{'nested':{'level':'%s'}}".formatted(term.substring(1));
    } else if (term.startsWith("[")) {
      return "{'list':{'values':['%s'],'type':'%s'}}"
          .formatted(parts[0].substring(1).replace(",", "','"), parts[1]);
    }
    return "{'scalar':{'value':'%s','type':'%s'}}".formatted(parts[0], parts[1]);
  }
}
