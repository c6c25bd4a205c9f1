package io.meshspan.agent.evidence.profile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.evidence.profile.CounterSpec.Per;
import io.meshspan.api.runtime.CounterUnit;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ProfilesTest {
  private static final String SHOP =
      """
      agent:
        service: shop
        main_classes: [shop.Main]
        mbeans: ["shop.*"]
        counters:
          - {name: wait, role: latency, mbean: "a:b=c", attribute: M, mean_of: N, unit: ms, above: 250}
          - {name: timeouts, role: errors, mbean: a, attribute: T, per: "b=d,e=f/N"}
          - {name: "till {id}", role: state, mbean: a, attribute: S, failed: [jammed]}
      """;

  private final List<String> warnings = new ArrayList<>();

  private Optional<Profile> read(String text) {
    return new ProfileReader("shop.yaml", warnings::add).read(text, false);
  }

  @Test
  void theBuiltInProfilesHaveNoMistake() {
    assertThat(Profiles.load("", warnings::add)).map(Profile::service).contains("kafka-connect");
    assertThat(warnings).isEmpty();
  }

  @Test
  void theManualsExampleHasNoMistakeAndItsWarningIsReal() throws IOException {
    String manual = Files.readString(Path.of("../docs/servers/profiles.md"));
    String example = manual.split("```(yaml)?\\R", -1)[1];

    assertThat(read(example).orElseThrow().counters()).hasSize(2);
    assertThat(warnings).isEmpty();
    assertThat(read(example.replace("unit: ms", "unit: millis"))).isPresent();
    assertThat(manual).contains(warnings.get(0));
  }

  @Test
  void theOperatorsFilesComeFirstAndAMissingOneIsAWarning(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("shop.yaml"), SHOP);

    assertThat(Profiles.load("absent.yaml, " + file, warnings::add))
        .map(Profile::service)
        .startsWith("shop")
        .contains("kafka-connect");
    assertThat(warnings).singleElement().asString().contains("absent.yaml", Profiles.SETTING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsWhatWindowsEditorsSave(String charset, @TempDir Path folder) throws IOException {
    String text = "\uFEFF" + SHOP.replace("till", "café").replace("\n", "\r\n");
    Path file = Files.writeString(folder.resolve("shop.yaml"), text, Charset.forName(charset));

    Profile profile = Profiles.load(file.toString(), warnings::add).get(0);

    assertThat(warnings).isEmpty();
    assertThat(profile.counters()).map(CounterSpec::name).contains("café {id}");
  }

  @Test
  void noBreakSpacesAreRefusedInsteadOfMisread(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("shop.yaml"), SHOP.replace(' ', '\u00A0'));

    assertThat(Profiles.load(file.toString(), warnings::add))
        .map(Profile::service)
        .doesNotContain("shop");
    assertThat(warnings).singleElement().asString().contains("shop.yaml");
  }

  @Test
  void aLegacyEncodingIsRefusedInsteadOfMisread(@TempDir Path folder) throws IOException {
    String text = SHOP.replace("jammed", "bloqué");
    Path file = Files.writeString(folder.resolve("shop.yaml"), text, ISO_8859_1);

    assertThat(Profiles.load(file.toString(), warnings::add))
        .map(Profile::service)
        .doesNotContain("shop");
    assertThat(warnings).singleElement().asString().contains("shop.yaml", "is not UTF-8 text");
  }

  @Test
  void durationsAreScaledToSecondsAndARoleHasADefaultUnit() {
    List<CounterSpec> counters = read(SHOP).orElseThrow().counters();

    assertThat(counters.get(0))
        .returns(CounterUnit.SECONDS, CounterSpec::unit)
        .returns(0.001, CounterSpec::scale)
        .returns(0.25, CounterSpec::above)
        .returns(true, CounterSpec::isMean)
        .returns(Optional.of(new Per(Map.of(), "N")), CounterSpec::per);
    assertThat(counters.get(1))
        .returns(CounterUnit.PER_SECOND, CounterSpec::unit)
        .returns(Double.POSITIVE_INFINITY, CounterSpec::above)
        .returns(false, CounterSpec::isMean)
        .returns(Optional.of(new Per(Map.of("b", "d", "e", "f"), "N")), CounterSpec::per);
    assertThat(counters.get(2).failed()).containsExactly("jammed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          role: errors | role: error | 2 | 7: role is "error"; it must be one of load, errors
          unit: ms, | '' | 2 | 6: unit is missing; it must be one of s, ms, us, ns
          attribute: T, | '' | 2 | 7: attribute is missing
          250 | 1s | 2 | 6: above is "1s"; it must be a number
          above | over | 3 | 6: the key "over" is ignored. Allowed: name, subject
          above: 250 | unit: s | 3 | 6: the second "unit" is ignored
          above: 250 | per: N | 2 | 6: per is "N"; it must be left out beside mean_of
          a:b=c | a:b | 2 | 6: "b" is not KEY=VALUE
          a:b=c | b=c | 2 | 6: mbean is "b=c"; it must be like DOMAIN:KEY=VALUE
          e=f/N | e=f | 2 | 7: per is "b=d,e=f"; it must be ATTRIBUTE or
          [jammed] | [] | 2 | 8: failed is invalid; it must be a list
          "till {id}" | {id} | 2 | 8: name is invalid; it must be a text, in quotes
          service: shop | '' | 3 | 3: main_classes needs service
          [shop.Main] | [] | 3 | 2: service needs main_classes
          "shop.*" | [] | 3 | 4: an item of mbeans is invalid
          service: shop | service: a: b | 0 | 2: invalid YAML
          """)
  void aMistakeIsOneLineAndCostsOnlyItsEntry(String right, String wrong, int left, String line) {
    assertThat(read(SHOP.replace(right, wrong)).map(Profile::counters).orElse(List.of()))
        .hasSize(left);
    assertThat(warnings).singleElement().asString().startsWith("shop.yaml:" + line);
  }

  @Test
  void aKeyForTheBackendIsAWarning() {
    assertThat(read(SHOP + "routine: [shop.Noise]")).isPresent();
    assertThat(warnings).singleElement().asString().contains(":9:", "routine", "backend");
  }

  @Test
  void emptyDeepAndRecursiveFilesAreWarnings() {
    for (String text : List.of("", "agent:", "- ".repeat(50_000), "agent: &a [*a]", "\0")) {
      warnings.clear();
      assertThat(read(text)).isEmpty();
      assertThat(warnings).hasSize(1);
    }
  }

  @Test
  void aDamagedFileNeverThrowsAndLosesNoCounterSilently() {
    Random random = new Random(Long.getLong("test.seed", 35));
    String characters = "{}[]:,\"'*&!|=/\\ \n\t-x0";
    for (int round = 0; round < 1000; round++) {
      StringBuilder text = new StringBuilder(SHOP);
      for (int edits = random.nextInt(3); edits >= 0; edits--) {
        char next = characters.charAt(random.nextInt(characters.length()));
        text.setCharAt(random.nextInt(text.length()), next);
      }
      warnings.clear();

      int left = read(text.toString()).map(profile -> profile.counters().size()).orElse(0);

      assertThat(left == 3 || !warnings.isEmpty()).as("%s", text).isTrue();
      assertThat(warnings).as("%s", text).allMatch(line -> line.matches("shop.yaml:\\d+: .+"));
    }
  }
}
