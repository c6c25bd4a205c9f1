package io.meshspan.backend.api.endpoint;

import com.linecorp.armeria.common.RequestHeaders;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Detects cross-origin requests from browsers, to prevent cross-site request forgery. */
final class RequestOrigin {
  private static final Pattern ORIGIN = Pattern.compile("https?://((.+?)(?::\\d+)?)");
  private static final Pattern FORWARDED_HOST = Pattern.compile("(?i)\\bhost=\"?([^\";,]+)");

  private RequestOrigin() {}

  static boolean isForeign(RequestHeaders headers) {
    // This header is reliable behind any proxy, but is sent only to HTTPS and localhost.
    String site = headers.get("sec-fetch-site");
    if (site != null) {
      return !site.equals("same-origin") && !site.equals("none");
    }
    if (!headers.contains("origin")) {
      return false;
    }
    Matcher origin = ORIGIN.matcher(headers.get("origin", ""));
    // Proxies often pass the host on without its port.
    return !origin.matches()
        || hosts(headers)
            .noneMatch(
                host ->
                    origin.group(1).equalsIgnoreCase(host)
                        || origin.group(2).equalsIgnoreCase(host));
  }

  /** A foreign page cannot set a proxy's headers: that needs a preflight, which is refused. */
  private static Stream<String> hosts(RequestHeaders headers) {
    return Stream.concat(
        Stream.of(
            headers.authority(), headers.get("x-forwarded-host", "").split(",", 2)[0].strip()),
        FORWARDED_HOST.matcher(headers.get("forwarded", "")).results().map(host -> host.group(1)));
  }
}
