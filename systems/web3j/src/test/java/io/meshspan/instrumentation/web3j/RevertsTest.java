package io.meshspan.instrumentation.web3j;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.contract.CallOutcome;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.methods.request.Transaction;

final class RevertsTest {
  private final ScriptedNode node = new ScriptedNode();

  @ParameterizedTest
  @CsvSource({
    "ERC20: amount exceeds balance, ERC20: amount exceeds balance",
    "account 0xfa11 lacks 250 tokens, account ? lacks ? tokens",
    "alice is taken, ? is taken",
    "26, 26"
  })
  void aReasonLosesWhatMayBeAnArgument(String reason, String recorded) throws IOException {
    assertThat(errorOf(encode("Error", new Utf8String(reason)))).isEqualTo(recorded);
  }

  @Test
  void panicsAndUnknownOrTruncatedErrorsAreDecodedAsFarAsPossible() throws IOException {
    assertThat(errorOf(encode("Panic", new Uint256(0x12)))).isEqualTo("Panic: division by zero");
    assertThat(errorOf("0xdeadbeef" + "11".repeat(32))).isEqualTo("0xdeadbeef");
    assertThat(errorOf("0x08c379a0ff")).isNull();
    assertThat(errorOf("0x")).isNull();
  }

  @Test
  void aReceiptAloneShowsWhetherTheGasRanOut() {
    assertThat(Revert.ofReceipt(null, 63_500, 64_000).outcome()).isEqualTo(CallOutcome.OUT_OF_GAS);
    assertThat(Revert.ofReceipt(null, 60_000, 64_000).outcome()).isEqualTo(CallOutcome.REVERTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pay", "pay(uint)", "pay(address to)"})
  void aSignatureThatCouldNeverMatchIsRefused(String signature) {
    assertThatThrownBy(() -> Web3jTracing.wrap(node, OpenTelemetry.noop(), signature))
        .hasMessageStartingWith("\"" + signature + "\" is no canonical signature");
  }

  @ParameterizedTest
  @CsvSource({
    "revert, reverted,",
    "Reverted 0x, reverted,",
    "Reverted 0xdeadbeef, reverted, 0xdeadbeef",
    "revert: alice lacks 250, reverted, ? lacks ?",
    "revert: insufficient funds for rent, reverted, insufficient funds for rent",
    "err: 0xdeadbeef (supplied gas 36000000), reverted, 0xdeadbeef",
    "err: revert (supplied gas 36000000), reverted,",
    "err: alice is taken (supplied gas 36000000), reverted, ? is taken",
    "err: OutOfGas (supplied gas 100), out_of_gas,",
    "BadInstruction, reverted, invalid opcode",
    "err: insufficient sender balance (supplied gas 100), ,"
  })
  void aGeneralErrorHasItsCauseInItsData(String data, String outcome, String error)
      throws IOException {
    call(-32015, "VM execution error.", data);

    assertThat(node.last().get("contract.call.outcome")).isEqualTo(outcome);
    assertThat(node.last().get("contract.error")).isEqualTo(error);
  }

  private void call(int code, String message, String data) throws IOException {
    var call =
        Transaction.createEthCallTransaction(
            null, ScriptedNode.CONTRACT, encode("register", new Utf8String("alice")));
    node.replying(
            "{'error':{'code':" + code + ",'message':'" + message + "','data':'" + data + "'}}")
        .ethCall(call, DefaultBlockParameterName.LATEST)
        .send();
  }

  private Object errorOf(String data) throws IOException {
    call(3, "execution reverted", data);
    assertThat(node.last()).containsEntry("contract.call.outcome", "reverted");
    return node.last().get("contract.error");
  }

  private static String encode(String name, Type<?> argument) {
    return FunctionEncoder.encode(new Function(name, List.of(argument), List.of()));
  }
}
