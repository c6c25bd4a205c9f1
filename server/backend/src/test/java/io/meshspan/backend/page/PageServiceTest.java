package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.backend.Backend;
import io.meshspan.backend.BackendConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the page's files look like on the wire. */
class PageServiceTest {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private static final String FOLDER = Assets.onClassPath().folder();

  @AutoClose private static final Backend BACKEND = Backend.start(BackendConfig.onFreePorts());

  @Test
  void theImportMapIsTheOnlyInlineScriptAndItsHashIsInThePolicy() throws Exception {
    HttpResponse<String> index = get("/");
    var map =
        Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL)
            .matcher(index.body());
    assertThat(map.find()).isTrue();
    byte[] hash =
        MessageDigest.getInstance("SHA-256").digest(map.group(1).getBytes(StandardCharsets.UTF_8));
    String policy = index.headers().firstValue("content-security-policy").orElseThrow();
    assertThat(policy)
        .contains(
            "default-src 'none'", "frame-ancestors 'none'", "base-uri 'none'", "style-src 'self'")
        .contains("'sha256-" + Base64.getEncoder().encodeToString(hash) + "'")
        .doesNotContain("unsafe");
    assertThat(index.headers().firstValue("x-content-type-options")).contains("nosniff");
    assertThat(Pattern.compile("<script(?![^>]*(src=|importmap))").matcher(index.body()).find())
        .isFalse();
  }

  @Test
  void everyModuleThatTheImportMapNamesIsServed() throws Exception {
    var path = Pattern.compile(":\"(/lib/[^\"]+\\.js)\"").matcher(get("/").body());
    int modules = 0;
    while (path.find()) {
      HttpResponse<String> module = get(path.group(1));
      assertThat(module.statusCode()).as(path.group(1)).isEqualTo(200);
      assertThat(module.headers().firstValue("content-type"))
          .contains("text/javascript; charset=utf-8");
      assertThat(module.headers().firstValue("cache-control").orElse("")).contains("immutable");
      assertThat(
              send(request(path.group(1)).header("accept-encoding", "gzip"))
                  .headers()
                  .allValues("content-encoding"))
          .containsExactly("gzip");
      modules++;
    }
    assertThat(modules).isEqualTo(4);
  }

  @Test
  void aDeepLinkServesTheIndexWithTheModulesOfItsView() throws Exception {
    assertThat(preloads("/trace/00000000000000000000000000000a01"))
        .contains(FOLDER + "app.js", FOLDER + "traces/trace-view.js", FOLDER + "draw/waterfall.js")
        .doesNotContain(FOLDER + "overview/overview-view.js");
    assertThat(preloads("/protocols/raft")).contains(FOLDER + "protocols/protocol-view.js");
  }

  @Test
  void onlyAPathWithTheVersionMayBeCachedForGood() throws Exception {
    for (String module : preloads("/")) {
      assertThat(get(module).headers().firstValue("cache-control").orElse(""))
          .as(module)
          .contains("immutable");
    }
    assertThat(get("/page/app.js").headers().firstValue("cache-control")).contains("no-cache");
  }

  @Test
  void aModuleIsServedWithoutItsTypesButWithItsLineNumbers() throws Exception {
    String source = Assets.read(Assets.RESOURCES + "api.js");

    String served = get(FOLDER + "api.js").body();

    assertThat(served).contains("export async function ask(").doesNotContain("@typedef");
    assertThat(served.lines()).hasSameSizeAs(source.lines().toList());
  }

  private List<String> preloads(String path) throws Exception {
    return Pattern.compile("modulepreload\" href=\"([^\"]+)")
        .matcher(get(path).body())
        .results()
        .map(link -> link.group(1))
        .toList();
  }

  @Test
  void noCacheKeepsThatAScriptOfAnotherVersionIsMissing() throws Exception {
    var response = get("/lib/abcdef01/page/app.js");

    assertThat(response.statusCode()).isEqualTo(404);
    assertThat(response.headers().firstValue("cache-control")).contains("no-store");
  }

  @Test
  void aBrowserGetsThePageWhereverAViewMayBeAndOthersAreToldThatThereIsNone() throws Exception {
    HttpRequest.Builder browser = request("/nowhere").header("accept", "text/html,*/*;q=0.8");
    assertThat(CLIENT.send(browser.build(), HttpResponse.BodyHandlers.ofString()).body())
        .contains("<meshspan-app>");
    for (String path : new String[] {"/api/nope", "/page/nothing.js"}) {
      HttpRequest file = request(path).header("accept", "text/html").build();
      assertThat(CLIENT.send(file, HttpResponse.BodyHandlers.ofString()).statusCode())
          .as(path)
          .isEqualTo(404);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/page/app.js", "/page/tokens.css"})
  void aCompressedFileHasTheSameContentAndHeaders(String path) throws Exception {
    HttpResponse<byte[]> plain = send(request(path));
    HttpResponse<byte[]> compressed = send(request(path).header("accept-encoding", "gzip"));

    assertThat(plain.headers().allValues("content-encoding")).isEmpty();
    assertThat(compressed.body()).hasSizeLessThan(plain.body().length);
    assertThat(new GZIPInputStream(new ByteArrayInputStream(compressed.body())))
        .hasBinaryContent(plain.body());
    for (String name :
        new String[] {"content-type", "cache-control", "content-security-policy", "vary"}) {
      assertThat(compressed.headers().allValues(name))
          .as(name)
          .hasSize(1)
          .isEqualTo(plain.headers().allValues(name));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gzip, deflate, br, zstd | gzip",
        "br;q=1, GZIP ; q=0.5 | gzip",
        "gzip;q=0 | identity",
        "*, gzip; Q=0.000 | identity",
        "br, notgzip | identity",
        ";,,; | identity"
      })
  void onlyAClientThatAcceptsGzipGetsIt(String accepted, String encoding) throws Exception {
    HttpResponse<byte[]> file = send(request("/page/app.js").header("accept-encoding", accepted));

    assertThat(file.statusCode()).isEqualTo(200);
    assertThat(file.headers().firstValue("content-encoding").orElse("identity"))
        .isEqualTo(encoding);
  }

  @ParameterizedTest
  @CsvSource({
    "identity, identity, 304",
    "gzip, gzip, 304",
    "gzip, identity, 200",
    "identity, gzip, 200"
  })
  void aFileThatDidNotChangeIsSentAgainOnlyInAnotherEncoding(
      String cached, String wanted, int status) throws Exception {
    String tag = tagOf(request("/page/app.js").header("accept-encoding", cached));

    HttpResponse<byte[]> again =
        send(request("/page/app.js").headers("accept-encoding", wanted, "if-none-match", tag));

    assertThat(again.statusCode()).isEqualTo(status);
    assertThat(again.headers().allValues("vary")).containsExactly("Accept-Encoding");
  }

  @Test
  void anotherBackendGivesTheSameContentTheSameTag() throws Exception {
    try (Backend other = Backend.start(BackendConfig.onFreePorts())) {
      URI index = URI.create("http://localhost:" + other.queryPort() + "/");

      assertThat(tagOf(HttpRequest.newBuilder(index))).isEqualTo(tagOf(request("/")));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/page/PageService.class",
        "/page/%2e%2e/%2e%2e/x.js",
        "/page/nothing.js",
        "/page/index.html",
        "/lib/0/page/app.js",
        "/lib/lit/9.9.9/index.js",
        "/lib/lit/3.3.2/package.json",
        "/lib/../META-INF/MANIFEST.MF",
        "/nowhere"
      })
  void whatIsNoPartOfThePageIsNotFound(String path) throws Exception {
    assertThat(get(path).statusCode()).isBetween(400, 404);
  }

  private static String tagOf(HttpRequest.Builder request) throws Exception {
    return send(request).headers().firstValue("etag").orElseThrow();
  }

  private static HttpResponse<byte[]> send(HttpRequest.Builder request) throws Exception {
    return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return CLIENT.send(request(path).build(), HttpResponse.BodyHandlers.ofString());
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://localhost:" + BACKEND.queryPort() + path));
  }
}
