package io.meshspan.cli.maven;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.FreePorts;
import io.meshspan.cli.command.UserErrorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads from a server on loopback. */
final class ArtifactCacheTest {
  private static final int SIZE = 200_000;
  private static final String PATH = "org/example/a/1/a-1.jar";

  private final byte[] content = new byte[SIZE];
  private final List<Long> progress = new ArrayList<>();
  private RepositoryServer server;
  private Path cached;
  @TempDir Path home;

  @BeforeEach
  void start() throws IOException {
    new Random(1).nextBytes(content);
    server = new RepositoryServer(content);
    cached = home.resolve(".cache/meshspan/example/a-1.jar");
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
  }

  private Path resolve() {
    return resolve(Optional.of(server.url() + "/maven2/"), Map.of());
  }

  private Path resolve(Optional<String> option, Map<String, String> environment) {
    MavenSettings settings = MavenSettings.read(home, environment);
    RemoteRepository remote = RemoteRepository.select(option, settings, environment);
    assertThat(remote.toString()).startsWith("http://127.0.0.1:");
    ArtifactCache.Progress recorder =
        new ArtifactCache.Progress() {
          @Override
          public void started(RemoteRepository repository, long totalBytes) {}

          @Override
          public void advanced(long bytes, long totalBytes) {
            progress.add(bytes);
          }
        };
    return ArtifactCache.ofUser("example", home, environment)
        .resolve(
            List.of(new Artifact(PATH, SIZE, Artifact.sha256(content))),
            settings.localRepository(),
            () -> remote,
            recorder)
        .get(0);
  }

  private static void write(Path file, byte[] bytes) throws IOException {
    Files.createDirectories(file.getParent());
    Files.write(file, bytes);
  }

  private static String basic(String login) {
    return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
  }

  @Test
  void downloadsOnceAndReportsProgress() {
    assertThat(resolve()).isEqualTo(cached).hasBinaryContent(content);
    assertThat(resolve()).isEqualTo(cached);
    assertThat(server.requests).singleElement().asString().startsWith("GET /maven2/" + PATH + " ");
    assertThat(progress).hasSizeGreaterThan(1).isSorted().endsWith((long) SIZE);
  }

  @Test
  void copiesFromTheLocalRepository() throws IOException {
    write(home.resolve(".m2/repository").resolve(PATH), content);
    assertThat(resolve()).isEqualTo(cached).hasBinaryContent(content);
    assertThat(server.requests).isEmpty();
  }

  @Test
  void replacesDamagedFilesOfTheSameSize() throws IOException {
    write(home.resolve(".m2/repository").resolve(PATH), new byte[SIZE]);
    write(cached, new byte[SIZE]);
    assertThat(resolve()).hasBinaryContent(content);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100, SIZE, 10 * SIZE})
  void keepsNothingWithAWrongSum(int size) {
    server.content = new byte[size];
    assertThatThrownBy(this::resolve)
        .isInstanceOf(UserErrorException.class)
        .hasMessageContainingAll("a-1.jar", "SHA-256", "--repository");
    assertThat(cached.getParent()).isDirectoryNotContaining("glob:**.jar*");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void continuesAfterAnInterruption(boolean hasRanges) {
    server.hasRanges = hasRanges;
    server.interruptions.add(70_000);
    assertThat(resolve()).hasBinaryContent(content);
    assertThat(server.requests).hasSize(2).last().asString().contains("Range: bytes=70000-");
  }

  @Test
  void theNextRunContinuesAFailedOne() {
    server.interruptions.addAll(List.of(10_000, 10_000, 10_000));
    assertThatThrownBy(this::resolve).hasMessageContaining("run the command again");
    assertThat(cached).doesNotExist();
    assertThat(resolve()).hasBinaryContent(content);
    assertThat(server.requests).last().asString().contains("Range: bytes=30000-");
  }

  @ParameterizedTest
  @ValueSource(ints = {500, SIZE, SIZE + 1})
  void startsAgainIfThePartialFileIsDamaged(int size) throws IOException {
    byte[] damaged = Arrays.copyOf(content, size);
    damaged[0] ^= 1;
    write(cached.resolveSibling("a-1.jar.part"), damaged);
    assertThat(resolve()).hasBinaryContent(content);
  }

  @Test
  void retriesErrorsOfTheServer() {
    server.refusals.addAll(List.of("503 Unavailable", "429 Too Many Requests"));
    assertThat(resolve()).hasBinaryContent(content);
  }

  @Test
  void reportsAMissingFileAtOnce() {
    server.refusals.add("404 Not Found");
    assertThatThrownBy(this::resolve)
        .hasMessageContainingAll("a-1.jar", server.url(), "HTTP 404", "--repository");
  }

  @Test
  void saysWhatToDoOfflineWithoutShowingThePassword() {
    String closed = "http://ada:secret@127.0.0.1:" + FreePorts.one();
    assertThatThrownBy(() -> resolve(Optional.of(closed), Map.of()))
        .hasMessageContainingAll("Offline, copy the folder " + cached.getParent(), "https_proxy")
        .hasMessageNotContaining("secret");
  }

  @Test
  void reportsACacheThatCannotBeWritten() throws IOException {
    Files.createFile(home.resolve(".cache"));
    assertThatThrownBy(this::resolve).hasMessageContainingAll("cannot write", "XDG_CACHE_HOME");
  }

  @Test
  void logsInToTheMirrorOfMavensSettings() throws IOException {
    String settings =
        """
        <settings xmlns="http://maven.apache.org/SETTINGS/1.2.0">
          <mirrors><mirror><id>ours</id><mirrorOf>*</mirrorOf><url>%s/all</url></mirror></mirrors>
          <servers>
            <server><id>ours</id><username>ada</username><password>${env.SECRET}</password></server>
          </servers>
        </settings>
        """
            .formatted(server.url());
    write(home.resolve(".m2/settings.xml"), settings.getBytes(UTF_8));
    server.refusals.add("401 Unauthorized\r\nWWW-Authenticate: Basic realm=\"ours\"");
    assertThat(resolve(Optional.empty(), Map.of("SECRET", "a$1"))).hasBinaryContent(content);
    assertThat(server.requests.get(1))
        .contains("GET /all/" + PATH, "Authorization: " + basic("ada:a$1"));
  }

  @Test
  void logsInToTheProxyOfTheEnvironment() {
    String behindTheProxy = "http://127.0.0.1:" + FreePorts.one();
    Map<String, String> environment =
        Map.of(
            "MVNW_REPOURL", behindTheProxy, "http_proxy", "ada:a%40b@127.0.0.1:" + server.port());
    server.refusals.add("407 Login Required\r\nProxy-Authenticate: Basic realm=\"proxy\"");
    assertThat(resolve(Optional.empty(), environment)).hasBinaryContent(content);
    assertThat(server.requests.get(1))
        .contains("GET " + behindTheProxy + "/" + PATH)
        .containsIgnoringCase("Proxy-Authorization: " + basic("ada:a@b"));
  }
}
