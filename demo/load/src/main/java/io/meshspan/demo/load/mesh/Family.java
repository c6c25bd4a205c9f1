package io.meshspan.demo.load.mesh;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A component family of the registry. */
public enum Family {
  MAPE_K("mape_k"),
  MESH("mesh"),
  SPIFFE("spiffe"),
  ML("ml"),
  LEDGER("ledger"),
  DAO("dao"),
  EBPF("ebpf"),
  FL("fl"),
  RAFT("raft"),
  CRDT("crdt"),
  CONTRACT("contract"),
  REPLICATION("replication"),
  CONSUMER_GROUP("consumer_group"),
  RUNTIME("runtime"),
  HISTORY("history");

  private final String key;

  Family(String key) {
    this.key = key;
  }

  /** The name in the registry, for example {@code mape_k}. */
  public String key() {
    return key;
  }

  public static Optional<Family> named(String key) {
    return Arrays.stream(values()).filter(family -> family.key.equals(key)).findFirst();
  }

  public static List<String> keys() {
    return Arrays.stream(values()).map(Family::key).toList();
  }
}
