package io.meshspan.instrumentation.web3j;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the "VM execution error" of older Nethermind nodes, whose cause is a text in its data. */
final class VmError {
  private static final int CODE = -32015;
  private static final Pattern DATA =
      Pattern.compile(
          "(?is)\"?(?:err: )?(revert(?:ed)?\\b:? ?)?(.*?)(?: ?\\(supplied gas \\d+\\))?\"?");

  /** The node's checks before an execution have the same code. */
  private static final Pattern REFUSAL =
      Pattern.compile(
          "(?i)insufficient (sender|funds for|max)|transaction nonce|nonce too|intrinsic gas"
              + "|block gas limit|base fee|miner premium|sender has deployed");

  private VmError() {}

  /** An encoded error, a reason, a fault of the VM, or "". Null unless an execution failed. */
  static String causeOf(Reply reply) {
    if (reply.error() == null || reply.error().getCode() != CODE) {
      return null;
    }
    Matcher data = DATA.matcher(reply.data());
    if (!data.matches()) {
      return null;
    }
    boolean wasExecuted =
        data.group(1) != null
            || (reply.message().contains("execution error")
                && !REFUSAL.matcher(data.group(2)).find());
    return wasExecuted ? data.group(2) : null;
  }
}
