package io.meshspan.backend.http;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeaders;

/** Responses that are one line of plain text. */
public final class PlainText {
  private PlainText() {}

  public static HttpResponse of(HttpStatus status, String line) {
    return HttpResponse.of(status, MediaType.PLAIN_TEXT_UTF_8, line + "\n");
  }

  /**
   * Status 405.
   *
   * @param allowed value of the {@code Allow} header
   */
  public static HttpResponse methodNotAllowed(String allowed, String line) {
    return HttpResponse.of(
        ResponseHeaders.builder(HttpStatus.METHOD_NOT_ALLOWED)
            .contentType(MediaType.PLAIN_TEXT_UTF_8)
            .add(HttpHeaderNames.ALLOW, allowed)
            .build(),
        HttpData.ofUtf8(line + "\n"));
  }
}
