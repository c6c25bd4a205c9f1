package io.meshspan.sdk.redaction;

import static io.opentelemetry.api.common.AttributeKey.stringArrayKey;
import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.catalog.SpanCatalog;
import io.opentelemetry.api.common.Attributes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What stays usable with strict privacy. */
final class StrictFilterTest {
  private static final Path PAGE = Path.of("../../docs/reference/filters.md");
  private static final Pattern HASHED = Pattern.compile("<([^>]*)>");
  private static final Pattern NAME = Pattern.compile("`([a-z][\\w.]+)`");

  private final KeyedHash hash = KeyedHash.with("a secret of the whole cluster");
  private final StrictFilter filter = new StrictFilter(hash);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          messaging.destination.name | orders-eu | <orders-eu>
          replication.offline.names | orders-eu-3 | <orders-eu>-3
          runtime.counter.subject | topic orders-eu, partition 3 | topic <orders-eu>, partition <3>
          runtime.counter.subject | client c (user u, topic t, address ::1) | client <c> (user <u>, topic <t>, address <::1>)
          runtime.counter.subject | client a b (group g, address ::1) | client <a b> (group <g>, address <::1>)
          runtime.shortage.resource | volume /var/log | volume </var/log>
          runtime.shortage.resource | heap | heap
          runtime.counter.name | Pool Errors | <Pool Errors>
          exception.message | /data/x: Too many open files in system | … Too many open files in system
          exception.message | No space left on device | No space left on device
          mesh.disk.error | cannot write /data/x | …
          code.function.name | com.example.Job.lambda$run$0 | com.example.Job.lambda$run$0
          runtime.settings.values | 512m | 512m
          runtime.settings.values | 17.0.12 | 17.0.12
          status | 503 | 503
          http.status_code | 404 | 404
          runtime.stall.activity | deadlock | deadlock
          """)
  void aNameHasTheSameHashWhereverItStands(String name, String value, String sent) {
    assertThat(filter.applyAsToResource(Attributes.of(stringKey(name), value)).get(stringKey(name)))
        .isEqualTo(HASHED.matcher(sent).replaceAll(each -> hash.of(each.group(1))));
  }

  @Test
  void aStatusIsSentOnlyIfItIsThatOfHttp() {
    Attributes number = Attributes.builder().put("http.response.status_code", 503).build();
    assertThat(filter.applyAsToResource(number)).isEqualTo(number);
    assertThat(filter.applyAsToResource(Attributes.of(stringKey("status"), "overdue")).size())
        .isZero();
  }

  @Test
  void onlyCodeNamesASettingOrACounter() {
    assertThat(settings("server", "num.io.threads")).containsExactly("num.io.threads");
    assertThat(settings("jvm", "-Xmx")).containsExactly("-Xmx");
    assertThat(settings("jvm", "quota.acme")).containsExactly(hash.of("quota.acme"));
    assertThat(settings("MBean Quotas", "MaxAcme")).containsExactly(hash.of("MaxAcme"));
    Attributes declared =
        Attributes.builder()
            .put("runtime.counter.name", "Fetch requests")
            .put("runtime.counter.declared", true)
            .put("runtime.counter.value", 2.5)
            .build();
    assertThat(filter.applyAsToResource(declared)).isEqualTo(declared);
  }

  private List<String> settings(String scope, String name) {
    var names = stringArrayKey("runtime.settings.names");
    Attributes given =
        Attributes.of(stringKey("runtime.settings.scope"), scope, names, List.of(name));
    return filter.applyAsToResource(given).get(names);
  }

  @Test
  void everyNumberAndMemberOfTheRegistryIsAllowed() {
    AllowList allowed = new AllowList();
    assertThat(SpanCatalog.spans().stream().flatMap(span -> span.optional().stream()))
        .filteredOn(each -> !SpanCatalog.strictRules().containsKey(each.key()))
        .isNotEmpty()
        .allMatch(
            each ->
                allowed.ruleOf(each.key()) == StrictRule.NUMBER
                    || allowed.isMember(each.key(), each.examples().get(0)));
  }

  @Test
  void theManualListsEveryAttributeUnderItsRule() throws IOException {
    Set<String> listed = new TreeSet<>();
    List<String> lines = Files.readAllLines(PAGE);
    for (String line : lines.subList(lines.indexOf("## Attributes"), lines.size())) {
      String[] cells = line.split("\\|", -1);
      if (cells.length > 2) {
        String rule = cells[1].replace("`", "").strip();
        NAME.matcher(cells[cells.length - 2])
            .results()
            .forEach(it -> listed.add(rule + " " + it.group(1)));
      }
    }
    Set<String> enforced = new TreeSet<>();
    AllowList.namedRules()
        .forEach((name, rule) -> enforced.add(rule.name().toLowerCase(Locale.ROOT) + " " + name));
    AllowList.namesOfResources().forEach(name -> enforced.add("resource " + name));
    assertThat(listed).containsExactlyInAnyOrderElementsOf(enforced);
  }
}
