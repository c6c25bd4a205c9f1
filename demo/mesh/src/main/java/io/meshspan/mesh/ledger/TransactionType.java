package io.meshspan.mesh.ledger;

/** The type of a transaction. */
public enum TransactionType {
  TRANSFER("transfer", 'T'),
  CONTRACT_CALL("contract_call", 'C'),
  CONTRACT_DEPLOYMENT("contract_deployment", 'D'),
  /** Content that is stored without effect on accounts. */
  NOTE("note", 'N');

  private final String wireName;
  private final char code;

  TransactionType(String wireName, char code) {
    this.wireName = wireName;
    this.code = code;
  }

  /** The type's byte in an encoded transaction. */
  byte code() {
    return (byte) code;
  }

  static TransactionType of(int code) {
    for (TransactionType type : values()) {
      if (type.code == code) {
        return type;
      }
    }
    throw new IllegalArgumentException("unknown transaction type " + code);
  }

  /** The type's name in spans. */
  public String wireName() {
    return wireName;
  }
}
