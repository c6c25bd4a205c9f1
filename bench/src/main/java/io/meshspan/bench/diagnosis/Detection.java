package io.meshspan.bench.diagnosis;

/** How the diagnosis learns of a kind of fault. A reported fault is far easier to name. */
enum Detection {
  /** The backend compares times, rates or the spans of several nodes. */
  INFERRED("inferred by the backend"),
  /** Nodes report a link's state, and the backend also infers it from their messages. */
  MIXED("reported by a node or inferred"),
  /** One span states the fault, such as a handshake with the outcome {@code expired}. */
  REPORTED("reported by a node");

  private final String text;

  Detection(String text) {
    this.text = text;
  }

  static Detection of(String kind) {
    return switch (kind) {
      case "full-buffer",
          "missed-quorum",
          "poison",
          "revoked-peer",
          "stall",
          "svid-expiry",
          "untrusted-peer" ->
          REPORTED;
      case "cut", "delay", "drop" -> MIXED;
      default -> INFERRED;
    };
  }

  String text() {
    return text;
  }
}
