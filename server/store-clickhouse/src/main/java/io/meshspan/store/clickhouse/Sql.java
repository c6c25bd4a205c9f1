package io.meshspan.store.clickhouse;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An SQL statement with bound parameters. Text from spans or users is never concatenated into it:
 * {@link #text}, {@link #array} and {@link #set} bind the value and return an expression that
 * refers to it. Not thread-safe.
 */
final class Sql {
  /** The first column of each row, which distinguishes rows from an appended error message. */
  static final byte ROW_MARKER = 1;

  /** Parameters are in the URL, which proxies limit. Larger values are sent as tables. */
  private static final int MAX_PARAMETER_CHARS = 2_000;

  private static final int MAX_INLINE_NUMBERS = 100;

  private final Map<String, String> parameters = new LinkedHashMap<>();
  private final List<Table> tables = new ArrayList<>();
  private String statement = "";
  private int parameterChars;

  /** A temporary table with the column {@code v}. */
  record Table(String name, String type, RowBinaryWriter rows) {}

  /** A statement without a result. */
  static Sql of(String statement) {
    Sql sql = new Sql();
    sql.statement = statement;
    return sql;
  }

  /** Makes this a query; the argument is what follows {@code SELECT}. */
  Sql select(String query) {
    statement = "SELECT " + ROW_MARKER + " AS row_marker, " + query;
    return this;
  }

  /** An expression of type String. */
  String text(String value) {
    return fits(List.of(value))
        ? parameter("String", escaped(value))
        : "assumeNotNull((SELECT v FROM " + tableOf(List.of(value)) + "))";
  }

  /** An expression of type Array(String). */
  String array(Collection<String> values) {
    return fits(values)
        ? arrayParameter(values)
        : "(SELECT groupArray(v) FROM " + tableOf(values) + ")";
  }

  /** The right side of {@code IN}, for strings. */
  String set(Collection<String> values) {
    return fits(values) ? arrayParameter(values) : tableOf(values);
  }

  /** The right side of {@code IN}, for at least one Int64. */
  String numbers(Collection<Long> values) {
    if (values.size() <= MAX_INLINE_NUMBERS) {
      return values.stream().map(String::valueOf).collect(Collectors.joining(",", "(", ")"));
    }
    RowBinaryWriter rows = new RowBinaryWriter();
    values.forEach(rows::littleInt64);
    return table("Int64", rows);
  }

  private boolean fits(Collection<String> values) {
    return parameterChars + values.stream().mapToLong(each -> each.length() + 3L).sum()
        <= MAX_PARAMETER_CHARS;
  }

  private String arrayParameter(Collection<String> values) {
    return parameter(
        "Array(String)",
        values.stream()
            .map(each -> "'" + escaped(each) + "'")
            .collect(Collectors.joining(",", "[", "]")));
  }

  private String parameter(String type, String value) {
    String name = "p" + parameters.size();
    parameters.put(name, value);
    parameterChars += value.length();
    return "{" + name + ":" + type + "}";
  }

  private static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    for (byte each : Wtf8.encode(text)) {
      if (each >= ' ' && each != '\\' && each != '\'') {
        escaped.append((char) each);
      } else {
        escaped.append("\\x").append(HexFormat.of().toHexDigits(each));
      }
    }
    return escaped.toString();
  }

  private String tableOf(Collection<String> values) {
    RowBinaryWriter rows = new RowBinaryWriter();
    values.forEach(rows::string);
    return table("String", rows);
  }

  private String table(String type, RowBinaryWriter rows) {
    tables.add(new Table("values" + tables.size(), type, rows));
    return tables.get(tables.size() - 1).name();
  }

  String statement() {
    return statement;
  }

  Map<String, String> parameters() {
    return parameters;
  }

  List<Table> tables() {
    return tables;
  }
}
