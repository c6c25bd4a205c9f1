package io.meshspan.store.clickhouse;

/** The names of a store's tables. */
record TableNames(String prefix) {
  static final TableNames MAIN = new TableNames("");

  /** For traces that users archive. They do not expire. */
  static final TableNames ARCHIVE = new TableNames("archive_");

  String spans() {
    return prefix + "spans";
  }

  String traces() {
    return prefix + "traces";
  }

  String sums() {
    return prefix + "sums";
  }

  String catalog() {
    return prefix + "catalog";
  }
}
