package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.ResponseHeadersBuilder;
import io.meshspan.backend.grpc.GrpcResponse;
import io.meshspan.backend.grpc.GrpcStatusCode;
import java.util.Optional;

/**
 * Responses to requests that are denied, over gRPC and HTTP. A browser gets a page. {@code signIn}
 * is the URL where its user can sign in again.
 */
final class DeniedResponse {
  /** Gives that URL to the web UI's own requests. */
  private static final String SIGN_IN_HEADER = "meshspan-sign-in";

  private DeniedResponse() {}

  static HttpResponse missingToken(HttpRequest request) {
    String advice = "Send the access token in the header \"authorization: Bearer TOKEN\".";
    boolean isWrong = request.headers().contains(HttpHeaderNames.AUTHORIZATION);
    return unauthenticated(
        request, isWrong ? "This token is wrong or revoked. " + advice : advice, Optional.empty());
  }

  static HttpResponse endedSession(HttpRequest request) {
    return unauthenticated(
        request,
        "Your token is no longer valid. Reload the page to enter another.",
        Optional.empty());
  }

  static HttpResponse missingRight(HttpRequest request, String message, Optional<String> signIn) {
    return isGrpc(request)
        ? GrpcResponse.status(GrpcStatusCode.PERMISSION_DENIED, message)
        : overHttp(request, forbidden(), message, signIn);
  }

  static HttpResponse unauthenticated(
      HttpRequest request, String message, Optional<String> signIn) {
    return isGrpc(request)
        ? GrpcResponse.status(GrpcStatusCode.UNAUTHENTICATED, message)
        : overHttp(request, unauthorized(), message, signIn);
  }

  private static HttpResponse overHttp(
      HttpRequest request,
      ResponseHeadersBuilder headers,
      String message,
      Optional<String> signIn) {
    if (RefusalPage.isWantedBy(request)) {
      String reason = "<p>" + RefusalPage.escape(message) + "</p>";
      return RefusalPage.of(headers, "access refused", reason, signIn);
    }
    signIn.ifPresent(url -> headers.set(SIGN_IN_HEADER, url));
    return HttpResponse.of(
        headers.contentType(MediaType.PLAIN_TEXT_UTF_8).build(), HttpData.ofUtf8(message + "\n"));
  }

  /** Headers for status 401 by RFC 6750. */
  static ResponseHeadersBuilder unauthorized() {
    return ResponseHeaders.builder(HttpStatus.UNAUTHORIZED)
        .set(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer realm=\"meshspan\"")
        .set(HttpHeaderNames.CACHE_CONTROL, "no-store");
  }

  /** Headers for status 403 by RFC 6750. */
  static ResponseHeadersBuilder forbidden() {
    return ResponseHeaders.builder(HttpStatus.FORBIDDEN)
        .set(
            HttpHeaderNames.WWW_AUTHENTICATE,
            "Bearer realm=\"meshspan\", error=\"insufficient_scope\"")
        .set(HttpHeaderNames.CACHE_CONTROL, "no-store");
  }

  static HttpResponse unknownHost(HttpRequest request) {
    String message =
        "This host name is not allowed: use localhost or an address, or start the backend with"
            + " --host NAME.";
    return isGrpc(request)
        ? GrpcResponse.status(GrpcStatusCode.PERMISSION_DENIED, message)
        : overHttp(
            request, ResponseHeaders.builder(HttpStatus.FORBIDDEN), message, Optional.empty());
  }

  private static boolean isGrpc(HttpRequest request) {
    MediaType type = request.contentType();
    return type != null && type.subtype().startsWith("grpc");
  }
}
