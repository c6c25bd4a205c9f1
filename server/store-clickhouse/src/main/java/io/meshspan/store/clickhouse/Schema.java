package io.meshspan.store.clickhouse;

import io.meshspan.store.clickhouse.ClickHouseException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Creates and migrates the tables of one server.
 *
 * <p>Migration N is the resource {@code N.sql}. A released one never changes. Its statements must
 * be idempotent, since several processes may run them at once, or stop halfway.
 */
final class Schema {
  static final int VERSION = 1;

  private static final int OLDEST_YEAR = 25;
  private static final int OLDEST_MONTH = 8;
  private static final String VERSION_KEY = "version";
  private static final String KEEP_KEY = "keep_seconds";

  /** The time span of a partition. A partition expires as a whole. */
  private static final int PARTITION_HOURS = 6;

  /** Inserts are small and frequent, so merging more parts at once saves a fifth of their cost. */
  private static final String TABLE_SETTINGS =
      "merge_selector_base = 12, ttl_only_drop_parts = 1, materialize_ttl_recalculate_only = 1";

  private final ClickHouseServer server;
  private final String database;
  private final Optional<Duration> keepFor;

  /**
   * The shard and TTL of a server after migration.
   *
   * @param shard see {@link ClickHouseServer#shard}
   */
  record State(String shard, Duration keepFor) {}

  /** Changes the tables' TTL only if {@code keepFor} is present. */
  Schema(ClickHouseServer server, String database, Optional<Duration> keepFor) {
    this.server = server;
    this.database = database;
    this.keepFor = keepFor;
  }

  /**
   * Brings the tables up to date.
   *
   * @param keepForIfNew the TTL of new tables, unless {@code keepFor} is present
   */
  State migrate(Duration keepForIfNew) {
    checkRelease(server.url(), selectString("version()"));
    Map<String, Long> settings = settings();
    long version = settings.getOrDefault(VERSION_KEY, 0L);
    if (version > VERSION) {
      throw new ClickHouseException(
          Kind.MISCONFIGURED,
          "the database "
              + database
              + " at "
              + server.url()
              + " has tables of version "
              + version
              + ", and this Meshspan knows version "
              + VERSION
              + "; upgrade Meshspan, or choose another database");
    }
    for (long next = version + 1; next <= VERSION; next++) {
      boolean isReplicated = macro("shard").isPresent() && macro("replica").isPresent();
      statements(next, database, isReplicated).forEach(each -> server.execute(Sql.of(each)));
      set(VERSION_KEY, next);
    }
    long current = settings.getOrDefault(KEEP_KEY, 0L);
    long wanted =
        keepFor.map(Duration::toSeconds).orElse(current > 0 ? current : keepForIfNew.toSeconds());
    if (wanted != current) {
      expireAfter(wanted);
      set(KEEP_KEY, wanted);
    }
    return new State(shard(), Duration.ofSeconds(wanted));
  }

  static void checkRelease(URI url, String release) {
    String[] parts = release.split("\\D+", -1);
    boolean isKnown =
        parts.length > 1 && parts[0].matches("\\d{1,4}") && parts[1].matches("\\d{1,2}");
    if (!isKnown
        || Integer.parseInt(parts[0]) * 100 + Integer.parseInt(parts[1])
            < OLDEST_YEAR * 100 + OLDEST_MONTH) {
      throw new ClickHouseException(
          Kind.MISCONFIGURED,
          "ClickHouse at "
              + url
              + " has version "
              + ClickHouseErrors.firstLine(release)
              + "; upgrade it to "
              + OLDEST_YEAR
              + "."
              + OLDEST_MONTH
              + " or later");
    }
  }

  private Map<String, Long> settings() {
    Sql tables = new Sql();
    tables.select("name FROM system.tables WHERE database = " + tables.text(database));
    List<String> existing = server.list(tables, RowBinaryReader::string);
    if (!existing.contains("meshspan_settings")) {
      if (existing.stream().anyMatch(Set.of("spans", "traces", "sums", "catalog")::contains)) {
        throw new ClickHouseException(
            Kind.MISCONFIGURED,
            "the database "
                + database
                + " at "
                + server.url()
                + " has tables of another program with names that Meshspan needs; choose another database");
      }
      server.execute(Sql.of("CREATE DATABASE IF NOT EXISTS " + quoted()));
      server.execute(
          Sql.of(
              "CREATE TABLE IF NOT EXISTS "
                  + quoted()
                  + ".meshspan_settings (name String, value Int64, written DateTime64(9) DEFAULT now64(9)) ENGINE = ReplacingMergeTree(written) ORDER BY name"));
    }
    return server
        .list(
            new Sql()
                .select(
                    "name, argMax(value, written) FROM "
                        + quoted()
                        + ".meshspan_settings GROUP BY name"),
            row -> Map.entry(row.string(), row.int64()))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private void set(String name, long value) {
    RowBinaryWriter row = new RowBinaryWriter();
    row.string(name);
    row.littleInt64(value);
    server.insert("meshspan_settings (name, value)", List.of(row.toBytes()));
  }

  /**
   * The statements of a migration. One that has {@code $prefix} runs for the main tables and for
   * the archive.
   */
  static List<String> statements(long version, String database, boolean isReplicated) {
    List<String> statements = new ArrayList<>();
    for (String each : resource(version + ".sql").replaceAll("(?m)^\\s*--.*$", "").split(";", -1)) {
      for (TableNames tables :
          each.contains("$prefix")
              ? List.of(TableNames.MAIN, TableNames.ARCHIVE)
              : List.of(TableNames.MAIN)) {
        String statement =
            each.strip()
                .replace("$prefix.", "$db." + tables.prefix())
                .replace("$db", "`" + database + "`")
                .replace("$settings", TABLE_SETTINGS)
                .replace("$hours", Integer.toString(PARTITION_HOURS));
        if (!statement.isEmpty()) {
          statements.add(isReplicated ? replicated(statement, database) : statement);
        }
      }
    }
    return statements;
  }

  private static String replicated(String statement, String database) {
    String path = "'/clickhouse/tables/{shard}/" + database + "/$2', '{replica}'";
    return statement
        .replaceFirst(
            "(?s)^(CREATE TABLE IF NOT EXISTS \\S+\\.(\\w+).*ENGINE = )(\\w*MergeTree)\\(",
            "$1Replicated$3(" + path + ", ")
        .replace("'{replica}', )", "'{replica}')");
  }

  private static String resource(String name) {
    try (InputStream in = Schema.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void expireAfter(long seconds) {
    TableNames main = TableNames.MAIN;
    long afterPartition = seconds + Duration.ofHours(PARTITION_HOURS).toSeconds();
    expire(
        main.spans(),
        "toStartOfInterval(batch, INTERVAL " + PARTITION_HOURS + " HOUR)",
        afterPartition);
    expire(main.traces(), "arrival", afterPartition);
    expire(main.sums(), "arrival", afterPartition);
    // A catalog entry must outlive the spans that refer to it.
    expire(
        main.catalog(),
        "toDateTime(written)",
        afterPartition + 2 * SpanWriter.CATALOG_RENEWAL.toSeconds());
  }

  private void expire(String table, String time, long seconds) {
    server.execute(
        Sql.of(
            "ALTER TABLE "
                + quoted()
                + "."
                + table
                + " MODIFY TTL "
                + time
                + " + INTERVAL "
                + seconds
                + " SECOND SETTINGS alter_sync = 0"));
  }

  /**
   * Identifies the shard: by its macro if the tables are replicated, else by the table's UUID, so
   * that two URLs of one server are one shard.
   */
  private String shard() {
    Sql sql = new Sql();
    sql.select(
        "engine, toString(uuid) FROM system.tables WHERE name = 'spans' AND database = "
            + sql.text(database));
    List<List<String>> tables = server.list(sql, row -> List.of(row.string(), row.string()));
    if (tables.isEmpty()) {
      throw new ClickHouseException(
          Kind.MISCONFIGURED,
          "the database "
              + database
              + " at "
              + server.url()
              + " has lost its table spans; restore it, or drop the database");
    }
    String uuid = tables.get(0).get(1);
    return tables.get(0).get(0).startsWith("Replicated")
        ? "shard " + macro("shard").orElse(uuid)
        : uuid.equals(new UUID(0, 0).toString()) ? server.url().toString() : uuid;
  }

  private Optional<String> macro(String name) {
    try {
      return Optional.of(selectString("getMacro('" + name + "')"));
    } catch (ClickHouseException e) {
      if (e.code() != ClickHouseErrors.NO_SUCH_MACRO) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private String selectString(String expression) {
    return server.list(new Sql().select(expression), RowBinaryReader::string).stream()
        .findFirst()
        .orElseThrow(() -> ClickHouseErrors.notClickHouse(server.url(), 200));
  }

  private String quoted() {
    return "`" + database + "`";
  }
}
