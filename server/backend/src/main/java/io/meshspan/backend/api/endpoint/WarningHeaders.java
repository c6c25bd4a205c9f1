package io.meshspan.backend.api.endpoint;

import com.linecorp.armeria.common.HttpHeaders;
import com.linecorp.armeria.common.HttpHeadersBuilder;
import io.meshspan.store.StoreWarning;
import java.util.List;
import java.util.Locale;

/** The store's warnings as headers or trailers: {@code meshspan-warning: partial; MESSAGE}. */
final class WarningHeaders {
  private static final int MAX_MESSAGE_LENGTH = 500;

  private WarningHeaders() {}

  static HttpHeaders of(List<StoreWarning> warnings) {
    HttpHeadersBuilder headers = HttpHeaders.builder();
    for (StoreWarning each : warnings) {
      // gRPC allows only printable ASCII in metadata.
      String message = each.message().replaceAll("[^ -~]+", " ");
      headers.add(
          "meshspan-warning",
          each.kind().name().toLowerCase(Locale.ROOT)
              + "; "
              + message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)).strip());
    }
    return headers.build();
  }
}
