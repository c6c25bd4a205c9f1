package io.meshspan.cli.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.cli.command.UserErrorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which repository and proxy are selected. Nothing is requested. */
final class RemoteRepositoryTest {
  private static final Optional<String> OPTION = Optional.of("https://option.example");

  @TempDir Path home;

  private void settings(String content) throws IOException {
    Path folder = Files.createDirectories(home.resolve(".m2"));
    Files.writeString(folder.resolve("settings.xml"), "<settings>" + content + "</settings>");
  }

  private static String mirror(String of, String host) {
    return "<mirror><mirrorOf>%s</mirrorOf><url>https://%s/</url></mirror>".formatted(of, host);
  }

  private String select(Optional<String> option, Map<String, String> environment) {
    return RemoteRepository.select(option, MavenSettings.read(home, environment), environment)
        .toString();
  }

  @Test
  void theDefaultIsMavenCentral() {
    assertThat(select(Optional.empty(), Map.of())).matches("https://[^/]+/maven2");
  }

  @Test
  void theOptionWinsOverTheVariableAndThatOverTheSettings() throws IOException {
    settings(
        "<mirrors>" + mirror("*", "all.example") + mirror("central", "c.example") + "</mirrors>");
    Map<String, String> variable = Map.of("MVNW_REPOURL", "https://variable.example");
    assertThat(select(OPTION, variable)).isEqualTo("https://option.example");
    assertThat(select(Optional.empty(), variable)).isEqualTo("https://variable.example");
    assertThat(select(Optional.empty(), Map.of())).isEqualTo("https://c.example");
  }

  @ParameterizedTest
  @CsvSource({
    "*, true",
    "external:*, true",
    "'snapshots, central', true",
    "'*,!snapshots', true",
    "'*,!central', false",
    "external:http:*, false",
    "snapshots, false"
  })
  void aMirrorAppliesIfItCoversCentral(String mirrorOf, boolean applies) throws IOException {
    settings("<mirrors>" + mirror(mirrorOf, "mirror.example") + "</mirrors>");
    assertThat(select(Optional.empty(), Map.of()).contains("mirror.example")).isEqualTo(applies);
  }

  @ParameterizedTest
  @CsvSource({
    "'', settings.example:8080",
    "<port>3128</port><protocol>https</protocol>, settings.example:3128",
    "<active>false</active>, variable.example:81",
    "<nonProxyHosts>a|*.example</nonProxyHosts>, variable.example:81",
    "<nonProxyHosts>option</nonProxyHosts>, settings.example:8080"
  })
  void aProxyInTheSettingsWinsIfItApplies(String fields, String proxy) throws IOException {
    settings("<proxies><proxy><host>settings.example</host>" + fields + "</proxy></proxies>");
    assertThat(select(OPTION, Map.of("HTTPS_PROXY", "http://variable.example:81")))
        .endsWith("through the proxy " + proxy);
  }

  @ParameterizedTest
  @CsvSource({"*, false", "'a, .example', false", "option.example, false", "tion.example, true"})
  void noProxyExemptsDomains(String exempt, boolean isProxied) {
    Map<String, String> environment = Map.of("https_proxy", "p.example:81", "no_proxy", exempt);
    assertThat(select(OPTION, environment).contains("proxy")).isEqualTo(isProxied);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "example", "ftp://example", "https://a b", "https://a:70000"})
  void anInvalidUrlNamesItsSource(String url) {
    assertThatThrownBy(() -> select(Optional.of(url), Map.of()))
        .isInstanceOf(UserErrorException.class)
        .hasMessageStartingWith("--repository: must be a URL");
  }

  @ParameterizedTest
  @ValueSource(strings = {"<mirrors>", "<proxies><proxy><port>x</port></proxy></proxies>"})
  void invalidSettingsNameTheirFile(String content) throws IOException {
    settings(content);
    assertThatThrownBy(() -> select(OPTION, Map.of()))
        .isInstanceOf(UserErrorException.class)
        .hasMessageContaining("settings.xml");
  }

  @Test
  void theSettingsCanMoveTheLocalRepository() throws IOException {
    settings("<localRepository>${user.home}/jars</localRepository>");
    assertThat(MavenSettings.read(home, Map.of()).localRepository())
        .isEqualTo(home.resolve("jars"));
  }
}
