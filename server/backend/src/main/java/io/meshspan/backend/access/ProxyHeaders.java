package io.meshspan.backend.access;

import com.linecorp.armeria.common.HttpHeaders;
import com.linecorp.armeria.common.util.InetAddressPredicates;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes the identity from plain headers, and only on connections from the proxy's addresses. */
public final class ProxyHeaders implements IdentityVerifier {
  private final List<Predicate<InetAddress>> proxies;
  private final String userHeader;
  private final Optional<String> groupsHeader;

  /** Throws {@link AccessException} unless each proxy is an IP address or a CIDR block. */
  public ProxyHeaders(List<String> proxies, String userHeader, Optional<String> groupsHeader) {
    this.proxies = proxies.stream().map(ProxyHeaders::parse).toList();
    this.userHeader = userHeader;
    this.groupsHeader = groupsHeader;
  }

  private static Predicate<InetAddress> parse(String block) {
    String problem =
        "--sso-proxy: \""
            + block
            + "\" is not the address of a proxy; write 10.0.0.7 or 10.0.0.0/28";
    String[] parts = block.split("/", 2);
    InetAddress address = NetUtil.createInetAddressFromIpAddressString(parts[0]);
    try {
      if (address == null || (parts.length > 1 && Integer.parseInt(parts[1]) == 0)) {
        throw new AccessException(problem);
      }
      return parts.length > 1
          ? InetAddressPredicates.ofCidr(address, Integer.parseInt(parts[1]))
          : InetAddressPredicates.ofExact(address);
    } catch (IllegalArgumentException e) {
      throw new AccessException(problem, e);
    }
  }

  @Override
  public boolean isPresentIn(HttpHeaders headers) {
    return !headers.get(userHeader, "").isBlank();
  }

  @Override
  public SignedInUser verify(HttpHeaders headers, InetAddress peer) {
    if (proxies.stream().noneMatch(each -> each.test(peer))) {
      throw new AccessException(
          "the request comes from " + peer.getHostAddress() + ", which --sso-proxy does not list");
    }
    if (headers.getAll(userHeader).size() > 1) {
      throw new AccessException(
          userHeader + " occurs twice; the proxy must replace the client's header");
    }
    Set<String> groups =
        groupsHeader.stream()
            .flatMap(name -> headers.getAll(name).stream())
            .flatMap(each -> Stream.of(decode(each).split(",", -1)))
            .map(String::strip)
            .filter(each -> !each.isEmpty())
            .collect(Collectors.toSet());
    return new SignedInUser(decode(headers.get(userHeader, "")), groups, Optional.empty());
  }

  /** Proxies write UTF-8, and Netty reads one character for each byte. */
  private static String decode(String value) {
    return new String(value.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  @Override
  public boolean trustsAddresses() {
    return true;
  }
}
