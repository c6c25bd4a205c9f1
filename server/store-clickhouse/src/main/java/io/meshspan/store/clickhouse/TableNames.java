package io.meshspan.store.clickhouse;

/** The names of a store's tables. */
record Tables(String prefix) {
  static final Tables MAIN = new Tables("");

  /** For traces that users archive. They do not expire. */
  static final Tables ARCHIVE = new Tables("archive_");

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
