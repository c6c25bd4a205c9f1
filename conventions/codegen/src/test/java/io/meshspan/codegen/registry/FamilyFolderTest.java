package io.meshspan.codegen.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.codegen.GeneratedFile;
import io.meshspan.codegen.OutputFolder;
import io.meshspan.codegen.java.OwnSources;
import io.meshspan.codegen.json.RegistryJson;
import io.meshspan.conventions.yaml.InvalidYamlException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class FamilyFolderTest {
  @TempDir Path folder;
  private String yaml;

  @BeforeEach
  void readTheFamily() throws IOException {
    yaml = Files.readString(FamilyFormatTest.RELEASED.resolve("dht.yaml"));
  }

  private static List<GeneratedFile> generate(Path families) throws IOException {
    return OwnSources.of(FamilyFolder.load(families), "com.example");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  @Tag("slow")
  void aByteOrderMarkAndWindowsLineEndsChangeNothing(Charset charset) throws IOException {
    Files.writeString(folder.resolve("dht.yaml"), "\uFEFF" + yaml.replace("\n", "\r\n"), charset);

    assertThat(generate(folder)).isEqualTo(generate(FamilyFormatTest.RELEASED));
  }

  @Test
  void booleansMayBeCapitalized() throws IOException {
    Files.writeString(folder.resolve("dht.yaml"), yaml.replace("true", "True"));

    assertThat(RegistryJson.withoutOpenTelemetry(FamilyFolder.load(folder)))
        .isEqualTo(RegistryJson.withoutOpenTelemetry(FamilyFolder.load(FamilyFormatTest.RELEASED)));
  }

  @Test
  void anUnreadableGroupIsTheOnlyMistake() throws IOException {
    Files.writeString(folder.resolve("dht.yaml"), yaml.replaceFirst("type: span", "type: Span"));

    assertThatThrownBy(() -> generate(folder))
        .message()
        .hasLineCount(1)
        .contains("unsupported group type");
  }

  @Test
  void theFormerNameOfASensitiveAttributeIsRedactedToo() throws IOException {
    Files.writeString(
        folder.resolve("dht.yaml"), yaml.replace("renamed_to: dht.hops", "renamed_to: dht.owner"));

    assertThat(generate(folder))
        .anyMatch(file -> file.text().contains("sensitive=dht.owner dht.rounds"));
  }

  @Test
  void anotherEncodingIsRefusedWithTheNameOfTheFile() throws IOException {
    Files.writeString(folder.resolve("dht.yaml"), yaml, StandardCharsets.ISO_8859_1);

    assertThatThrownBy(() -> generate(folder))
        .hasMessageContainingAll("dht.yaml", "is not UTF-8 text");
  }

  @Test
  void theCopiesOfEditorsAndConfigMapsAreSkipped() throws IOException {
    Files.createDirectory(folder.resolve("..data"));
    for (String name : List.of("dht.yml", "dht.yaml~", "._dht.yaml", "..data/dht.yaml")) {
      Files.writeString(folder.resolve(name), yaml);
    }

    assertThat(FamilyFolder.load(folder).ownFamilies())
        .extracting(FamilyDefinition::id)
        .containsExactly("dht");
  }

  @Test
  void aMissingOrEmptyFolderIsAnError() {
    assertThatThrownBy(() -> generate(folder)).hasMessageContaining("has no family");
    assertThatThrownBy(() -> generate(folder.resolve("typo")))
        .hasMessageContaining("there is no readable folder");
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "shared", "http"})
  void aBuiltInNameIsRefused(String name) throws IOException {
    Files.writeString(folder.resolve(name + ".yaml"), yaml.replace("dht", name));

    assertThatThrownBy(() -> generate(folder))
        .hasMessageContaining(name + ".yaml:1:1: the family name " + name + " is built in");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      type: int,                   | type: integer,               | 13:30: unknown type "integer"
      outcome: true                | outcome: false               | only an outcome has members that are errors
      finding.dht-slow-refresh     | finding.slow-disk            | duplicate finding slow-disk
      sentence: "{subject} takes   | title: "{subject} takes      | this entry has no sentence
      causes: [latency]            | causes: [delay]              | unknown effect "delay"
      words: {dht.result:          | words: &a {b: *a, c:         | exceeds the limit of 32 levels
      above: 20                    | above: 1e999                 | above cannot be "1e999"
      value: dht.hops              | value: dht.key               | statistic cannot be "max"; use one of last
      value: dht.hops              | value: dht.hop               | did you mean dht.hops?
      attribute: dht.hops, above   | attribute: [dht.hops], above | takes one value
      span_kind: client,           | span_kind: [client],         | takes one value
      java_enum: LookupOutcome     | sensitive: true              | an outcome is a metric label
      type: "string[]"             | type: string[]               | within braces, also around one that has a comma or brackets
      brief: The key.              | brief: The key, or its hash. | "or its hash." is read as a key; within braces, quote
      {span: dht.refresh_table     | {span: dth.refresh_table     | did you mean dht.refresh_table?
      {span: dht.refresh_table     | {span: dht.compact           | use one of dht.lookup, dht.refresh_table
      about: dht.key               | about: key                   | unknown attribute "key"
      statistic: max               | statistic: p99               | statistic cannot be "p99"
      {title: Result, table: Keys  | {title: R, figure: true      | by does not apply to a figure
      p50, by: [dht.key]           | p50                          | columns differ in by; write by: [node]
      is: found}                   | is: fuond}                   | did you mean found?
      findings: [dht-failed        | findings: [dht-faild         | did you mean dht-failed-lookups?
      java_enum: LookupOutcome     | java_enum: EbpfRuntime       | duplicate Java type EbpfRuntime
      level: required              | level: required, java: start | reserved Java name start
      span.dht.refresh_table, type | span.dht.typed, type         | reserved Java type TypedSpan
      """)
  @Tag("slow")
  void aMistakeIsReportedInTheUsersFile(String right, String wrong, String message)
      throws IOException {
    Files.writeString(folder.resolve("dht.yaml"), yaml.replace(right, wrong));

    assertThatThrownBy(() -> generate(folder))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            InvalidYamlException.class,
            e ->
                assertThat(e.problems())
                    .allMatch(
                        each -> each.at().file().endsWith("/dht.yaml") && each.at().line() > 1));
  }

  @Test
  void anUpdateDeletesItsOldFilesButNeverTouchesOthers() throws IOException {
    Registry registry = FamilyFolder.load(FamilyFormatTest.RELEASED);
    OutputFolder.update(folder, OwnSources.of(registry, "old"));
    Path foreign =
        Files.writeString(folder.resolve("main/java/Lexer.java"), "// Generated from Lexer.g4");

    OutputFolder.update(folder, OwnSources.of(registry, "next"));

    assertThat(foreign).exists();
    assertThat(folder.resolve("main/java/old/dht")).isEmptyDirectory();
    Path own = Files.writeString(folder.resolve("main/java/next/dht/DhtSpans.java"), "// mine");
    assertThatThrownBy(() -> OutputFolder.update(folder, OwnSources.of(registry, "next")))
        .hasMessageContaining("Meshspan did not generate it");
    assertThat(own).hasContent("// mine");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      dht.hops, above: 20 | duration, above: 200  | above: 200 means seconds; write a time with its unit
      above: 20           | above: 2s             | above: 2s does not suit dht.hops, which is in {hop}
      above: 20           | above: 20%            | above: 20% does not suit dht.hops
      status, is: error   | status, is: failed    | unknown value "failed"
      status, is: error   | status, above: 1      | status is not a number
      slow: duration      | slow: status          | the attribute is not in seconds
      {peak} hops         | {peak hops            | the sentence has a stray brace
      """)
  void aRuleThatCannotFireIsAWarningSinceTheFormatIsPublic(
      String right, String wrong, String message) throws IOException {
    Files.writeString(folder.resolve("dht.yaml"), yaml.replace(right, wrong));

    assertThat(FamilyFolder.load(folder).warnings())
        .singleElement()
        .asString()
        .contains("/dht.yaml:", message);
  }

  @Test
  void aFamilyTakesARuleOfTheSettingsButTailSamplingKeepsOnlyDeclaredSpans() throws IOException {
    String rule =
        """
          - id: finding.slow-checkout
            type: finding
            sentence: Checkouts are slow.
            for: 1h30m
            per_node: yes
            evidence:
              - {span: POST /checkout*, attribute: duration, above: 1.5 s}
              - {span: dht.lookup, attribute: k8s.pod.name, is: canary}
        view:
        """;
    Files.writeString(folder.resolve("dht.yaml"), yaml.replace("view:\n", rule));

    assertThat(FamilyFolder.load(folder).warnings()).isEmpty();
    assertThat(generate(folder))
        .anyMatch(
            file ->
                file.text()
                    .contains(
                        "evidence=dht.lookup[dht.result=gave_up] dht.lookup[dht.hops>20] dht.lookup\n"));
  }

  @Test
  void aFamilyMayReferToOpenTelemetrysAttributesOrDefineThem() throws IOException {
    String refs =
        """
        - {ref: server.port, requirement_level: {conditionally_required: If it is remote.}}
              - {ref: error.type}
              - {ref: network.peer.address}
              - {ref: dht.wait}""";
    String own =
        "- {id: network.peer.address, type: string, strict: hash, brief: A., examples: [a]}\n      ";
    Files.writeString(
        folder.resolve("dht.yaml"),
        yaml.replace("- {ref: dht.wait}", refs)
            .replace("- {id: dht.key,", own + "- {id: dht.key,"));
    Files.writeString(
        folder.resolve("kad.yaml"),
        Files.readString(folder.resolve("dht.yaml")).replace(own, "").replace("dht", "kad"));

    assertThat(FamilyFolder.load(folder).attributes())
        .filteredOn(each -> each.name().matches("server.port|error.type|network.peer.address"))
        .extracting(each -> each.name() + " " + each.type().word() + " " + each.brief())
        .containsExactly(
            "network.peer.address string A.",
            "server.port int Server port number.",
            "error.type string Describes a class of error the operation ended with.");
  }
}
