package io.meshspan.backend.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpHeaders;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ServerCacheControl;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import com.linecorp.armeria.server.file.HttpFile;
import io.meshspan.backend.http.BasePath;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Serves the page: its index, deep links, scripts and styles.
 *
 * <pre>{@code
 * Server.builder()
 *     .service("/api/meshspan/...", ...)
 *     .serviceUnder("/", PageService.create(BasePath.ROOT, false, Optional.empty(), List.of()))
 *     .build();
 * }</pre>
 *
 * <p>Thread-safe. A file is read and compressed at its first request, and has an entity tag.
 * Browsers may cache libraries for a year, since their path contains the version.
 */
public final class PageService implements HttpService {
  private static final String FOLDER = "io/meshspan/backend/page/";
  private static final String INDEX = FOLDER + "index.html";
  private static final Pattern DEEP_LINK =
      Pattern.compile(
          "/|/index\\.html|/(traces|services?|node|incidents|brokers|topics?|consumers|group|health"
              + "|compare|protocols(/[a-z_]*)?|diagnosis|search|dependencies"
              + "|(trace|incident)/[^/]*)/?");
  // Browsers get the page at every other path too: the page's router decides what to show.
  private static final Pattern DOCUMENT = Pattern.compile("/(?!api/)[^.]*");
  private static final Pattern OWN_FILE =
      Pattern.compile("/page/((?:[a-z]+/)?[a-z][a-z-]*\\.(?:js|css))");
  // RFC 9239 §6; Armeria's constant is the older application/javascript.
  private static final MediaType JAVASCRIPT = MediaType.parse("text/javascript; charset=utf-8");
  private static final ServerCacheControl REVALIDATE =
      ServerCacheControl.builder().noCache().build();
  private static final ServerCacheControl CACHE_FOR_A_YEAR =
      ServerCacheControl.builder().cachePublic().maxAgeSeconds(31_536_000).immutable().build();

  private final ClassLoader loader = PageService.class.getClassLoader();
  private final Libraries libraries;
  private final IndexPage index;

  /** By resource. Bounded, since only files on the class path are entered. */
  private final Map<String, PageFile> files = new ConcurrentHashMap<>();

  private PageService(Libraries libraries, IndexPage index) {
    this.libraries = libraries;
    this.index = index;
  }

  /**
   * Reads the versions of Lit's WebJars.
   *
   * @throws IllegalStateException when a WebJar is missing on the class path
   */
  public static HttpService create(
      BasePath base, boolean hasSignOn, Optional<TraceLink> link, List<LogsLink> logs) {
    Libraries libraries = Libraries.onClassPath();
    return new PageService(
        libraries, new IndexPage(base, hasSignOn, libraries.importMap(base), link, logs));
  }

  @Override
  public HttpResponse serve(ServiceRequestContext ctx, HttpRequest request) throws Exception {
    Optional<String> resource =
        resourceAt(index.base().strip(ctx.path()), request.headers())
            .filter(name -> files.containsKey(name) || loader.getResource(name) != null);
    if (resource.isEmpty()) {
      return HttpResponse.of(
          HttpStatus.NOT_FOUND, MediaType.PLAIN_TEXT_UTF_8, "There is no such page.");
    }
    CompletableFuture<HttpFile> file =
        CompletableFuture.supplyAsync(
            () -> files.computeIfAbsent(resource.get(), this::read).encodedFor(request.headers()),
            files.containsKey(resource.get()) ? Runnable::run : ctx.blockingTaskExecutor());
    return HttpFile.from(file).asService().serve(ctx, request);
  }

  private Optional<String> resourceAt(String path, HttpHeaders request) {
    if (DEEP_LINK.matcher(path).matches()
        || (DOCUMENT.matcher(path).matches()
            && request.get(HttpHeaderNames.ACCEPT, "").startsWith("text/html"))) {
      return Optional.of(INDEX);
    }
    var own = OWN_FILE.matcher(path);
    return own.matches() ? Optional.of(FOLDER + own.group(1)) : libraries.resource(path);
  }

  private PageFile read(String resource) {
    try (InputStream in = loader.getResourceAsStream(resource)) {
      if (resource.equals(INDEX)) {
        return PageFile.of(
            index.html(new String(in.readAllBytes(), UTF_8)).getBytes(UTF_8),
            headers(MediaType.HTML_UTF_8, REVALIDATE));
      }
      MediaType type = resource.endsWith(".css") ? MediaType.CSS_UTF_8 : JAVASCRIPT;
      ServerCacheControl cache = resource.startsWith(FOLDER) ? REVALIDATE : CACHE_FOR_A_YEAR;
      return PageFile.of(in.readAllBytes(), headers(type, cache));
    } catch (IOException e) {
      throw new UncheckedIOException(resource + " cannot be read from the class path", e);
    }
  }

  private HttpHeaders headers(MediaType type, ServerCacheControl cache) {
    return HttpHeaders.builder()
        .contentType(type)
        .add(HttpHeaderNames.CACHE_CONTROL, cache.asHeaderValue())
        .add(HttpHeaderNames.CONTENT_SECURITY_POLICY, index.policy())
        .add(HttpHeaderNames.X_CONTENT_TYPE_OPTIONS, "nosniff")
        .add(HttpHeaderNames.REFERRER_POLICY, "no-referrer")
        .build();
  }
}
