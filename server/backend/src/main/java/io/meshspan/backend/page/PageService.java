package io.meshspan.backend.page;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpHeaders;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ServerCacheControl;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import com.linecorp.armeria.server.file.HttpFile;
import io.meshspan.backend.http.BasePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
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
 * Browsers may cache those below {@code /lib/} for a year, since their path contains a version.
 */
public final class PageService implements HttpService {
  private static final Pattern DEEP_LINK =
      Pattern.compile(
          "/|/index\\.html|/(traces|services?|node|incidents|brokers|topics?|consumers|group|health"
              + "|compare|protocols(/[a-z_]*)?|diagnosis|search|dependencies"
              + "|(trace|incident)/[^/]*)/?");
  // Browsers get the page at every other path too: the page's router decides what to show.
  private static final Pattern DOCUMENT = Pattern.compile("/(?!api/)[^.]*");
  // Only at the start of a line, where it cannot be part of a string or a regular expression.
  private static final Pattern JS_DOC = Pattern.compile("(?ms)^ */\\*\\*.*?\\*/");
  // RFC 9239 §6; Armeria's constant is the older application/javascript.
  private static final MediaType JAVASCRIPT = MediaType.parse("text/javascript; charset=utf-8");
  private static final ServerCacheControl REVALIDATE =
      ServerCacheControl.builder().noCache().build();
  private static final ServerCacheControl CACHE_FOR_A_YEAR =
      ServerCacheControl.builder().cachePublic().maxAgeSeconds(31_536_000).immutable().build();

  private final Assets assets;
  private final ModuleGraph modules;
  private final IndexPage index;

  /**
   * Bounded: there is one for each path of a file on the class path, and an index for each view.
   */
  private final Map<String, PageFile> files = new ConcurrentHashMap<>();

  private PageService(IndexPage index) {
    this.assets = index.assets();
    this.modules = new ModuleGraph(assets);
    this.index = index;
  }

  /**
   * Reads the versions of the page and of Lit's WebJars.
   *
   * @throws IllegalStateException when a WebJar is missing on the class path
   */
  public static HttpService create(
      BasePath base, boolean hasSignOn, Optional<TraceLink> link, List<LogsLink> logs) {
    return new PageService(new IndexPage(base, hasSignOn, Assets.onClassPath(), link, logs));
  }

  @Override
  public HttpResponse serve(ServiceRequestContext ctx, HttpRequest request) throws Exception {
    String path = index.base().strip(ctx.path());
    if (DEEP_LINK.matcher(path).matches()
        || (DOCUMENT.matcher(path).matches()
            && request.headers().get(HttpHeaderNames.ACCEPT, "").startsWith("text/html"))) {
      Optional<String> view = modules.viewAt(path);
      return respond(ctx, request, "index " + view.orElse(""), () -> indexOf(view));
    }
    if (!files.containsKey(path) && assets.resource(path).isEmpty()) {
      // During an upgrade another backend has the file, so no cache may keep this answer.
      return HttpResponse.builder()
          .notFound()
          .header(HttpHeaderNames.CACHE_CONTROL, "no-store")
          .content(MediaType.PLAIN_TEXT_UTF_8, "There is no such page.")
          .build();
    }
    return respond(ctx, request, path, () -> fileAt(path));
  }

  private HttpResponse respond(
      ServiceRequestContext ctx, HttpRequest request, String key, Supplier<PageFile> content)
      throws Exception {
    CompletableFuture<HttpFile> file =
        CompletableFuture.supplyAsync(
            () -> files.computeIfAbsent(key, any -> content.get()).encodedFor(request.headers()),
            files.containsKey(key) ? Runnable::run : ctx.blockingTaskExecutor());
    return HttpFile.from(file).asService().serve(ctx, request);
  }

  private PageFile indexOf(Optional<String> view) {
    return PageFile.of(
        index.html(modules.preloadsOf(view)), headers(MediaType.HTML_UTF_8, REVALIDATE));
  }

  private PageFile fileAt(String path) {
    String resource = assets.resource(path).orElseThrow();
    String text = Assets.read(resource);
    return PageFile.of(
        resource.startsWith(Assets.RESOURCES)
            ? withoutJsDoc(text)
            : text, // libraries keep their licenses
        headers(
            path.endsWith(".css") ? MediaType.CSS_UTF_8 : JAVASCRIPT,
            path.startsWith(Assets.UNVERSIONED) ? REVALIDATE : CACHE_FOR_A_YEAR));
  }

  /** Types and their comments are a fifth of the page's bytes. The lines keep their numbers. */
  private static String withoutJsDoc(String text) {
    return JS_DOC.matcher(text).replaceAll(comment -> comment.group().replaceAll("[^\\n]", ""));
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
