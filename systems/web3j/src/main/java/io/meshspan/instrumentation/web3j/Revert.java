package io.meshspan.instrumentation.web3j;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.api.contract.CallOutcome;
import io.meshspan.api.contract.ContractCallSpan;
import io.meshspan.api.core.TypedSpan;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Why an execution failed.
 *
 * @param error without its arguments; empty if unknown
 * @param data the encoded error, which no span may get
 */
record Revert(CallOutcome outcome, String error, String data) {
  private static final Revert OUT_OF_GAS = new Revert(CallOutcome.OUT_OF_GAS, "", "");
  private static final Revert UNEXPLAINED = new Revert(CallOutcome.REVERTED, "", "");
  private static final Revert INVALID_OPCODE =
      new Revert(CallOutcome.REVERTED, "invalid opcode", "");
  private static final String REASON = "0x08c379a0"; // Error(string)
  private static final String PANIC = "0x4e487b71"; // Panic(uint256)
  private static final int MAX_REASON = 120;
  private static final Pattern FAILURE = Pattern.compile("revert|out of gas|invalid opcode");

  /** Most nodes send the error as a JSON string. Hardhat puts it in an object. */
  private static final Pattern ENCODED = Pattern.compile("(?:^\"?|\"data\":\")(0x\\p{XDigit}{8,})");

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");
  private static final Map<Integer, String> PANICS =
      Map.of(
          0x01,
          "assertion failed",
          0x11,
          "arithmetic overflow",
          0x12,
          "division by zero",
          0x32,
          "index out of bounds");

  static boolean isIn(Reply reply) {
    return FAILURE.matcher(reply.message()).find() || VmError.causeOf(reply) != null;
  }

  /** Returns null unless the reply says that the execution failed. */
  static Revert of(Reply reply, Callee callee, String callData) {
    String cause = VmError.causeOf(reply);
    if (cause != null) {
      return ofCause(cause, callee, callData);
    }
    if (!isIn(reply)) {
      return null;
    }
    if (reply.message().contains("revert")) {
      return decode(reply.data(), callee, callData);
    }
    return reply.message().contains("out of gas") ? OUT_OF_GAS : INVALID_OPCODE;
  }

  private static Revert ofCause(String cause, Callee callee, String callData) {
    if (cause.startsWith("0x") || cause.startsWith("{")) {
      return decode(cause, callee, callData);
    }
    if (cause.matches("(?i)out ?of ?gas")) {
      return OUT_OF_GAS;
    }
    if (cause.matches("(?i)bad ?instruction.*")) {
      return INVALID_OPCODE;
    }
    String reason = cause.substring(0, Math.min(cause.length(), MAX_REASON));
    return new Revert(CallOutcome.REVERTED, masked(reason, callData), "");
  }

  /** Explains a failed receipt, given the error of its replay or null. */
  static Revert ofReceipt(Revert replayed, long gasUsed, long gasLimit) {
    if (replayed != null) {
      return replayed;
    }
    // A caller, such as a proxy, keeps 1/64 of its gas when the callee runs out (EIP-150).
    return gasLimit > 0 && gasUsed >= gasLimit - gasLimit / 64 ? OUT_OF_GAS : UNEXPLAINED;
  }

  /** The call data may be null. */
  static Revert decode(String json, Callee callee, String callData) {
    Matcher encoded = ENCODED.matcher(json);
    if (!encoded.find()) {
      return UNEXPLAINED;
    }
    String data = encoded.group(1);
    String error =
        switch (Hex.selector(data)) {
          case REASON -> reason(data, callData);
          case PANIC -> {
            int code = Hex.word(data, Hex.SELECTOR, 0).intValue() & 0xff;
            yield "Panic: " + PANICS.getOrDefault(code, "0x" + Integer.toHexString(code));
          }
          default -> callee.signatures().errorName(Hex.selector(data), callee.wrapper());
        };
    return new Revert(CallOutcome.REVERTED, error, data);
  }

  private static String reason(String data, String callData) {
    int start = Hex.SELECTOR + 2 * Hex.WORD;
    int length = Math.min(Hex.word(data, Hex.SELECTOR, 1).intValue(), (data.length() - start) / 2);
    if (length <= 0) {
      return "";
    }
    String text =
        new String(
            HexFormat.of().parseHex(data, start, start + 2 * Math.min(length, MAX_REASON)), UTF_8);
    return masked(text, callData);
  }

  /** A contract may build its reason from arguments: numbers, addresses and texts are masked. */
  private static String masked(String text, String callData) {
    if (text.matches("\\d{1,3}")) {
      return text; // some contracts have numbers for their errors
    }
    String arguments = String.valueOf(callData).toLowerCase(Locale.ROOT);
    return WORD.matcher(text)
        .replaceAll(word -> mayBeArgument(word.group(), arguments) ? "?" : word.group());
  }

  private static boolean mayBeArgument(String word, String callData) {
    return Character.isDigit(word.charAt(0))
        || (word.length() >= 8 && callData.contains(word.toLowerCase(Locale.ROOT)))
        || (word.length() >= 3
            && callData.contains(HexFormat.of().formatHex(word.getBytes(UTF_8))));
  }

  void record(TypedSpan<?> span) {
    if (span instanceof ContractCallSpan call) {
      call.outcome(outcome);
      if (!error.isEmpty()) {
        call.error(error);
      }
    }
    span.failed(outcome == CallOutcome.OUT_OF_GAS ? "out of gas" : error);
  }
}
