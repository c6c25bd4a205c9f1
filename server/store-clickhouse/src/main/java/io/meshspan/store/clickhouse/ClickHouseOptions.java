package io.meshspan.store.clickhouse;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The connection and retention settings of a {@link ClickHouseStore}.
 *
 * @param urls the HTTP interface of each server, such as {@code http://ch-1:8123}
 * @param database letters, digits and underscores
 * @param tls for {@code https} URLs; empty for the JVM's trusted certificates
 * @param keepFor how long spans are kept after their arrival; empty leaves existing tables as they
 *     are, and gives new ones {@link #DEFAULT_KEEP_FOR}
 */
public record ClickHouseOptions(
    List<URI> urls,
    String database,
    String user,
    String password,
    Optional<SSLContext> tls,
    Optional<Duration> keepFor) {
  public static final Duration DEFAULT_KEEP_FOR = Duration.ofDays(14);

  /** ClickHouse's DateTime ends in 2106. */
  private static final Duration MAX_KEEP_FOR = Duration.ofDays(3_650);

  /** Throws {@link IllegalArgumentException} with a message for users. */
  public ClickHouseOptions {
    urls = urls.stream().distinct().toList();
    if (urls.isEmpty()) {
      throw new IllegalArgumentException("name at least one server, such as http://localhost:8123");
    }
    for (URI url : urls) {
      if (url.getRawUserInfo() != null || url.getRawQuery() != null) {
        throw new IllegalArgumentException(
            "a server's URL must have no user, password or query; they are separate options");
      } else if (url.getHost() == null
          || !List.of("http", "https").contains(String.valueOf(url.getScheme()))) {
        throw new IllegalArgumentException(
            "a server's URL must have the form http://HOST:8123 or https://HOST:8443");
      }
    }
    if (!database.matches("[A-Za-z_][A-Za-z0-9_]{0,99}")) {
      throw new IllegalArgumentException(
          "the name of the database must have up to 100 letters, digits and underscores, and not begin with a digit: "
              + database);
    }
    if (keepFor.filter(age -> age.toMinutes() < 1 || age.compareTo(MAX_KEEP_FOR) > 0).isPresent()) {
      throw new IllegalArgumentException(
          "spans can be kept in ClickHouse from 1 minute to 3650 days");
    }
  }

  /** The database {@code meshspan}, and the user {@code default} without a password. */
  public static ClickHouseOptions of(List<URI> urls) {
    return new ClickHouseOptions(
        urls, "meshspan", "default", "", Optional.empty(), Optional.empty());
  }

  public ClickHouseOptions withUrls(List<URI> others) {
    return new ClickHouseOptions(others, database, user, password, tls, keepFor);
  }

  public ClickHouseOptions withDatabase(String name) {
    return new ClickHouseOptions(urls, name, user, password, tls, keepFor);
  }

  public ClickHouseOptions withUser(String name) {
    return new ClickHouseOptions(urls, database, name, password, tls, keepFor);
  }

  public ClickHouseOptions withPassword(String secret) {
    return new ClickHouseOptions(urls, database, user, secret, tls, keepFor);
  }

  public ClickHouseOptions withKeepFor(Duration age) {
    return new ClickHouseOptions(urls, database, user, password, tls, Optional.of(age));
  }

  /** Omits the password. */
  @Override
  public String toString() {
    return "database " + database + " at " + urls;
  }
}
