package io.meshspan.diagnosis.finding;

import java.util.List;

/** What a finding is about, within its mesh. */
public sealed interface Subject {
  /** For example {@code node-1--node-2}. Different subjects may have the same text. */
  String text();

  /** The names of the nodes that it consists of. */
  default List<String> nodes() {
    return List.of();
  }

  /** Creates a subject other than a node or a link, by its type in JSON. */
  static Subject of(String type, String name) {
    return switch (type) {
      case "service" -> new OfService(name);
      case "dependency" -> new OfDependency(name);
      case "group" -> new OfGroup(name);
      case "function" -> new OfFunction(name);
      case "account" -> new OfAccount(name);
      case "resource" -> new OfResource(name);
      case "consumer-group" -> new OfConsumerGroup(name);
      case "client" -> new OfClient(name);
      case "table" -> new OfTable(name);
      case "datacenter" -> new OfDatacenter(name);
      case "topic" -> new OfTopic(name);
      case "transaction" -> new OfTransaction(name);
      case "mesh" -> Whole.MESH;
      case "others" -> Rest.OTHERS;
      default -> throw new IllegalArgumentException(type + " is not a type of subject");
    };
  }

  /** A member or a replica. */
  record OfNode(String name, boolean isMember) implements Subject {
    /**
     * Ignores {@code isMember}: a replica becomes a member with its first typed span, and stays the
     * same subject.
     */
    @Override
    public boolean equals(Object other) {
      return other instanceof OfNode node && name.equals(node.name);
    }

    @Override
    public int hashCode() {
      return name.hashCode();
    }

    @Override
    public String text() {
      return name;
    }

    @Override
    public List<String> nodes() {
      return List.of(name);
    }
  }

  /** The link between two nodes, in the order of their names. */
  record OfLink(String first, String second) implements Subject {
    public static OfLink between(String one, String other) {
      return one.compareTo(other) < 0 ? new OfLink(one, other) : new OfLink(other, one);
    }

    @Override
    public String text() {
      return first + "--" + second;
    }

    @Override
    public List<String> nodes() {
      return List.of(first, second);
    }
  }

  /** All replicas of a service. */
  record OfService(String text) implements Subject {}

  /** A database, queue or server that sends no spans, such as {@code PostgreSQL orders}. */
  record OfDependency(String text) implements Subject {}

  /** A Raft group. */
  record OfGroup(String text) implements Subject {}

  /** A function of a contract, such as {@code settle()}. */
  record OfFunction(String text) implements Subject {}

  /** A ledger's account. */
  record OfAccount(String text) implements Subject {}

  /** A resource that a controller reconciles, such as {@code Site default/shop}. */
  record OfResource(String text) implements Subject {}

  /** A consumer group. */
  record OfConsumerGroup(String text) implements Subject {}

  /** A client of a broker, by its client ID, user or address. */
  record OfClient(String text) implements Subject {}

  /** A topic of a broker. */
  record OfTopic(String text) implements Subject {}

  /** A producer's transaction, by the ID that the producer chose. */
  record OfTransaction(String text) implements Subject {}

  /** A table of a database, such as {@code shop.orders}. */
  record OfTable(String text) implements Subject {}

  /** The nodes of one data centre. */
  record OfDatacenter(String text) implements Subject {}

  /** The subjects whose alerts are folded into one, because too many findings are open. */
  enum Rest implements Subject {
    OTHERS;

    @Override
    public String text() {
      return "others";
    }
  }

  /** The mesh as a whole. */
  enum Whole implements Subject {
    MESH;

    @Override
    public String text() {
      return "mesh";
    }
  }
}
