package io.meshspan.instrumentation.web3j;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.crypto.Hash;
import org.web3j.crypto.RawTransaction;
import org.web3j.crypto.TransactionEncoder;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.utils.Numeric;

final class TransactionsTest {
  private static final String BLOCKER = "ledger.blocker.nonce";
  private static final String OUTCOME = "ledger.transaction.outcome";
  private static final String IN_USE = "replacement transaction underpriced";

  private final ScriptedNode node = new ScriptedNode();

  @Test
  void aReceiptThatIsAskedForLaterIsInTheTraceOfItsTransaction() throws IOException {
    String hash = node.accept(0, 100);
    node.nanoTime = 3_000_000_000L;
    node.commit(hash);

    assertThat(node.last())
        .containsEntry("ledger.transaction.age", 3.0)
        .containsEntry("ledger.transaction.sender", node.account.getAddress())
        .containsEntry("server.address", "node.invalid")
        .containsEntry(OUTCOME, "committed");
    List<SpanData> spans = node.exported.getFinishedSpanItems();
    assertThat(spans)
        .extracting(SpanData::getName)
        .containsExactly("ledger.transaction_submit", "contract.call", "ledger.receipt_poll");
    assertThat(spans).extracting(SpanData::getTraceId).containsOnly(spans.get(0).getTraceId());
  }

  @Test
  void aRejectedNonceBlocksUntilItIsSentAgain() throws IOException {
    Object rejected = node.reject(4, 100, "intrinsic gas too low").get("ledger.transaction.id");
    String later = node.accept(5, 100);
    assertThat(node.poll(later))
        .containsEntry(BLOCKER, 4L)
        .containsEntry("ledger.blocker.id", rejected);

    node.accept(4, 100);
    assertThat(node.poll(later)).doesNotContainKey(BLOCKER);
  }

  @Test
  void aNonceAboveTheCountOfTheNodeLeavesAGap() throws IOException {
    node.replying("{'result':'0x3'}")
        .ethGetTransactionCount(node.account.getAddress(), DefaultBlockParameterName.PENDING)
        .send();

    assertThat(node.poll(node.accept(4, 100)))
        .containsEntry(BLOCKER, 3L)
        .doesNotContainKey("ledger.blocker.id");
  }

  @Test
  void noncesOfAnotherProcessAreNoGap() throws IOException {
    node.commit(node.accept(0, 100));
    node.commit(node.accept(2, 100));

    assertThat(node.poll(node.accept(4, 100))).doesNotContainKey(BLOCKER);
  }

  @Test
  void aCheapTransactionBlocksUntilItIsReplaced() throws IOException {
    node.commit(node.accept(0, 100));
    String cheap = node.accept(1, 2);
    String later = node.accept(2, 100);
    assertThat(node.poll(later))
        .containsEntry("ledger.blocker.id", cheap)
        .containsEntry("ledger.market.fee", 100.0);

    node.accept(1, 120);
    assertThat(node.poll(cheap)).containsEntry(OUTCOME, "replaced");
    assertThat(node.poll(later)).doesNotContainKey(BLOCKER);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNonceInABlockIsNeverPending(boolean isReplacedByThisProcess) throws IOException {
    String cheap = node.accept(0, 2);
    for (int nonce = isReplacedByThisProcess ? 0 : 1; nonce < 7; nonce++) {
      node.commit(node.accept(nonce, 100));
      assertThat(node.poll(cheap)).containsEntry(OUTCOME, "replaced");
    }
  }

  @Test
  void anOldNonceIsPendingAgainAfterAResetOfTheChain() throws IOException {
    node.commit(node.accept(20, 100));

    assertThat(node.poll(node.accept(0, 2))).containsEntry(OUTCOME, "pending");
  }

  @Test
  void transactionsThatNobodyWaitsForShareOneLimit() {
    var endpoint = new Endpoint(node, OpenTelemetry.noop(), Signatures.STANDARD, () -> 0);
    List<WeakReference<String>> ids = new ArrayList<>();
    for (int sender = 0; sender < 400; sender++) {
      for (int nonce = 0; nonce < 100; nonce++) {
        String id = sender + "/" + nonce;
        ids.add(new WeakReference<>(id));
        var fields = new TransactionFields("a" + sender, nonce, 2, 21_000, 1, "b", "", "", null);
        new Submission(endpoint, fields).end(new Reply(id, null, null));
      }
    }
    System.gc();

    assertThat(ids.stream().filter(each -> !each.refersTo(null)).count()).isLessThan(10_000);
    assertThat(endpoint.account("a0").blockerOf(99, 100).id()).isEqualTo("0/0");
  }

  @ParameterizedTest
  @CsvSource({
    "0123456789abcdef0123456789abcdef.eth.invalid, REDACTED.eth.invalid",
    "eth.nd-k3x9q2m7v5b1z8w4.invalid, eth.REDACTED.invalid",
    "123e4567-e89b-12d3-a456-426614174000.invalid, REDACTED.invalid",
    "Zk3_x9Qm-7vB1z8Wp_4aTq.invalid, REDACTED.invalid",
    "qhzkwmxvbrtpldnsgfjcyaeu.invalid, REDACTED.invalid",
    "ethereum-mainnet-archive-01.eu-west-1.invalid, ethereum-mainnet-archive-01.eu-west-1.invalid",
    "[::1], [::1]"
  })
  void aKeyInTheHostIsMasked(String host, String recorded) throws IOException {
    ScriptedNode hosted = new ScriptedNode(host);
    hosted.replying("{'result':'0x1'}").ethBlockNumber().send();

    assertThat(hosted.last()).containsEntry("server.address", recorded);
  }

  @Test
  void theBlockerOutlastsThousandsOfLaterTransactions() {
    Account account = new Account();
    for (int nonce = 0; nonce < 5_000; nonce++) {
      account.sending(nonce, nonce, 0);
      account.answered(
          new Account.Attempt(nonce, "t" + nonce, nonce == 1 ? 2 : 100, null, TraceContext.none()));
    }

    assertThat(account.blockerOf(4_999, 100).id()).isEqualTo("t1");
  }

  @ParameterizedTest(name = "fee {0} after {1} s")
  @CsvSource({"101, 0, 2", "101, 30, 1", "100, 0, 1"})
  void onlyAnotherTransactionAtTheSameTimeIsARace(long fee, long seconds, long threads)
      throws Exception {
    node.accept(0, 100);
    node.nanoTime = seconds * 1_000_000_000;
    var other = new FutureTask<>(() -> node.reject(0, fee, IN_USE));
    new Thread(other).start();

    assertThat(other.get()).containsEntry("ledger.nonce.threads", threads);
  }

  @ParameterizedTest
  @CsvSource({
    "insufficient funds for gas * price + value, insufficient_funds",
    "nonce too low: next nonce 3, nonce_in_use",
    "Nonce too high., nonce_too_high",
    "transaction underpriced, fee_too_low",
    "max fee per gas less than block base fee, fee_too_low",
    "execution reverted: insufficient funds, other",
    "already known,"
  })
  void rejectionsAreClassified(String message, String rejection) throws IOException {
    assertThat(node.reject(0, 1, message).get("ledger.transaction.rejection")).isEqualTo(rejection);
  }

  @Test
  void aTransactionWithoutAReplyIsStillFollowedAndItsExceptionIsNotQuoted() throws IOException {
    String signed = node.sign(0, 100);
    assertThatThrownBy(node.replying(null).ethSendRawTransaction(signed)::send)
        .hasMessageContaining("/v3/key");
    node.commit(Hash.sha3(signed));

    assertThat(node.last()).containsEntry(OUTCOME, "committed");
    assertThat(node.exported.getFinishedSpanItems().toString())
        .contains("java.io.IOException")
        .doesNotContain("/v3/key", "password", signed.substring(signed.length() - 16));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0x", "0xzz", "0xc0", "0xfbffffffff", "0x7ec3010203", "0xf8ff01"})
  void anUnreadableTransactionIsPassedOn(String signed) throws IOException {
    assertThat(node.replying("{'result':'0x01'}").ethSendRawTransaction(signed).send().getResult())
        .isEqualTo("0x01");
    assertThat(node.last())
        .containsEntry(OUTCOME, "pending")
        .doesNotContainKey("ledger.transaction.nonce");
  }

  @Test
  void signedTransactionsAreReadAsWeb3jWroteThem() {
    BigInteger nonce = BigInteger.valueOf(300);
    String data = "0x12345678" + "ab".repeat(400);
    var legacy =
        RawTransaction.createTransaction(
            nonce, BigInteger.TEN, BigInteger.TWO, ScriptedNode.CONTRACT, data);
    var typed =
        RawTransaction.createTransaction(
            137,
            nonce,
            BigInteger.TWO,
            ScriptedNode.CONTRACT,
            BigInteger.ZERO,
            data,
            BigInteger.ONE,
            BigInteger.TEN);
    Map.of(
            -1L, TransactionEncoder.signMessage(legacy, node.account),
            1L, TransactionEncoder.signMessage(legacy, 1L, node.account),
            137L, TransactionEncoder.signMessage(typed, node.account))
        .forEach(
            (chain, bytes) -> {
              String hex = Numeric.toHexString(bytes);
              TransactionFields read = TransactionFields.of(hex);
              assertThat(read)
                  .isEqualTo(
                      new TransactionFields(
                          node.account.getAddress(),
                          300,
                          10,
                          2,
                          chain,
                          ScriptedNode.CONTRACT,
                          "0x12345678",
                          hex,
                          read.signed()));
              assertThat(read.signed().hash()).isEqualTo(Hash.sha3(hex));
            });
  }
}
