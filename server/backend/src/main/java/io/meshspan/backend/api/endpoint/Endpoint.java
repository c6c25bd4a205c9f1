package io.meshspan.backend.api.endpoint;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.QueryParams;
import com.linecorp.armeria.common.util.TimeoutMode;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.meshspan.backend.api.parameters.QueryParameters;
import io.meshspan.backend.http.BackpressuredResponse.Timeouts;
import io.meshspan.backend.http.PlainText;
import io.meshspan.query.NotFoundException;
import io.meshspan.query.limits.StoreWarnings;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * One HTTP endpoint of an API. Large responses are streamed. An error before the first byte gets an
 * error response in the API's format; a later one resets the stream.
 */
public final class Endpoint implements HttpService {
  private static final String NOT_ALLOWED = "Method Not Allowed";

  private final HttpMethod method;
  private final ErrorFormat errors;
  private final Handler handler;
  private final Timeouts timeouts;

  private Endpoint(HttpMethod method, ErrorFormat errors, Handler handler, Timeouts timeouts) {
    this.method = method;
    this.errors = errors;
    this.handler = handler;
    this.timeouts = timeouts;
  }

  /** Handles requests, on a thread that may block. */
  public interface Handler {
    /**
     * Returns the body of a response with status 200.
     *
     * @throws io.meshspan.backend.api.parameters.InvalidParameterException for status 400
     * @throws NotFoundException for status 404, or 503 if a shard of the store has not answered
     * @throws StorageFullException for status 507
     */
    ResponseBody handle(ApiRequest request);
  }

  public static Endpoint get(ErrorFormat errors, Handler handler) {
    return get(errors, handler, Timeouts.standard());
  }

  public static Endpoint get(ErrorFormat errors, Handler handler, Timeouts timeouts) {
    return new Endpoint(HttpMethod.GET, errors, handler, timeouts);
  }

  /** Refuses requests from pages of other origins, which could make a browser post. */
  public static Endpoint post(ErrorFormat errors, Handler handler) {
    return new Endpoint(HttpMethod.POST, errors, handler, Timeouts.standard());
  }

  /** Refuses requests from pages of other origins, as {@link #post} does. */
  public static Endpoint delete(ErrorFormat errors, Handler handler) {
    return new Endpoint(HttpMethod.DELETE, errors, handler, Timeouts.standard());
  }

  @Override
  public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
    if (method == HttpMethod.GET) {
      return request.method() == HttpMethod.GET || request.method() == HttpMethod.HEAD
          ? HttpResponse.of(handle(context, HttpData.empty()))
          : PlainText.methodNotAllowed("GET, HEAD", NOT_ALLOWED);
    }
    if (request.method() != method) {
      return PlainText.methodNotAllowed(method.name(), NOT_ALLOWED);
    }
    if (RequestOrigin.isForeign(request.headers())) {
      return errors.of(
          HttpStatus.FORBIDDEN,
          "requests from pages of other origins are refused; a proxy must keep the Host header or set X-Forwarded-Host");
    }
    return HttpResponse.of(
        request
            .aggregate()
            .thenCompose(all -> handle(context, all.content()))
            .exceptionally(thrown -> error(ApiError.of(thrown, context))));
  }

  private CompletableFuture<HttpResponse> handle(ServiceRequestContext context, HttpData body) {
    CompletableFuture<HttpResponse> response = new CompletableFuture<>();
    // On a busy machine, a request that has arrived waits for its turn.
    context.setRequestTimeout(TimeoutMode.SET_FROM_NOW, timeouts.whole());
    context.blockingTaskExecutor().execute(() -> handle(context, body, response));
    return response;
  }

  private void handle(
      ServiceRequestContext context, HttpData body, CompletableFuture<HttpResponse> response) {
    StoreWarnings warnings = new StoreWarnings();
    ChunkedOutput out = new ChunkedOutput(context, timeouts, response, warnings);
    try {
      // By default a semicolon would end a value, and cut off the rest of a filter.
      QueryParameters parameters =
          new QueryParameters(
              QueryParams.fromQueryString(
                  context.query(), Integer.MAX_VALUE, /* semicolonAsSeparator= */ false));
      ResponseBody written = handler.handle(new ApiRequest(context, parameters, body, warnings));
      out.contentType(written.type());
      written.writer().writeTo(out);
      out.end();
    } catch (IOException | RuntimeException | Error e) {
      if (out.isStreaming()) {
        out.abort(e);
        ApiError.log(e, context);
      } else {
        context.mutateAdditionalResponseHeaders(
            headers -> headers.add(WarningHeaders.of(warnings.list())));
        response.complete(error(ApiError.of(e, context, warnings)));
      }
    }
  }

  private HttpResponse error(ApiError error) {
    return errors.of(error.status(), error.message());
  }
}
