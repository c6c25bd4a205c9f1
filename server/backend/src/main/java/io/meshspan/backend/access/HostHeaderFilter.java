package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.netty.util.NetUtil;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Allows localhost, addresses and configured names in the {@code Host} header. This protects
 * against DNS rebinding: a site whose name resolves to this machine could read every trace.
 */
final class HostHeaderFilter implements Guard.Check {
  private static final Pattern AUTHORITY =
      Pattern.compile("(?:\\[([0-9a-f:.%]+)]|([^:\\[\\]@]+))(?::\\d{1,5})?");

  private final Set<String> names;

  HostHeaderFilter(Set<String> names) {
    this.names = names;
  }

  @Override
  public Optional<HttpResponse> check(ServiceRequestContext context, HttpRequest request) {
    String authority = request.authority();
    return authority != null && isAllowed(authority.toLowerCase(Locale.ROOT))
        ? Optional.empty()
        : Optional.of(DeniedResponse.unknownHost(request));
  }

  private boolean isAllowed(String authority) {
    Matcher parts = AUTHORITY.matcher(authority);
    if (!parts.matches()) {
      return false;
    }
    if (parts.group(1) != null) {
      return NetUtil.isValidIpV6Address(parts.group(1));
    }
    String host = parts.group(2);
    return host.equals("localhost") || NetUtil.isValidIpV4Address(host) || names.contains(host);
  }
}
