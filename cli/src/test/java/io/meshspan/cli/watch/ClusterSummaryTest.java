package io.meshspan.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterSummaryTest {
  private static ClusterSummary of(String json) throws IOException {
    return new ClusterSummary(new ObjectMapper().readTree(json.replace('\'', '"')));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'lagRecords':0,'lagSeconds':0 | lag 0 records",
        "'lagRecords':9,'lagSeconds':7320 | lag 9 records, 2 h 2 min",
        "'lagRecords':9,'lagSeconds':30,'lagEstimated':true | lag 9 records, about 30 s",
        "'lagRecords':9,'lagSeconds':600,'lagLowerBound':true | lag 9 records, at least 10 min",
        "'state':'stable' | lag unknown"
      })
  void saysHowWellALagIsKnown(String fields, String lag) throws IOException {
    String text = of("{'groups':[{'name':'billing','memberCount':2," + fields + "}]}").text();
    assertThat(text.strip()).contains("billing").endsWith("2 members, " + lag);
  }

  @Test
  void listsTenOfManyWithoutControlCharacters() throws IOException {
    var topics = Collections.nCopies(12, "{'name':'a\\u001b','partitionCount':3}");
    String text = of("{'topicCount':1500,'topics':" + topics + "}").text();
    assertThat(text).contains("1500 topics", "and 1490 more").doesNotContain("\u001b");
    assertThat(text.lines()).filteredOn(line -> line.endsWith("3 partitions")).hasSize(10);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[] | 0",
        "[{'confidence':'certain','until':'2026-01-01T00:00:00Z'}] | 0",
        "[{'confidence':'certain','silencedBy':'settings'}] | 0",
        "[{'confidence':'possible','until':null}] | 4",
        "[{'confidence':'possible'},{'confidence':'likely'}] | 3"
      })
  void theExitCodeIsThatOfTheWorstOpenFinding(String findings, int code) throws IOException {
    assertThat(of("{'findings':" + findings + "}").exitCode()).isEqualTo(code);
  }
}
