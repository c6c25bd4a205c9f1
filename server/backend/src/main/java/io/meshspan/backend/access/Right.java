package io.meshspan.backend.access;

/** What a token allows. Each right has its own file of tokens. */
public enum Right {
  SEND("--send-token-file", "sending spans and fetching sampling strategies"),
  READ("--read-token-file", "reading"),
  /** Includes the other rights, and changes such as silences. */
  ALL("--token-file", "everything");

  private final String flag;
  private final String description;

  Right(String flag, String description) {
    this.flag = flag;
    this.description = description;
  }

  /** The option of {@code meshspan up} that names the file. */
  public String flag() {
    return flag;
  }

  /** Completes "This token allows …". */
  public String description() {
    return description;
  }
}
