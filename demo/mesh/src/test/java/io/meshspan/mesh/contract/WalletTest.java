package io.meshspan.mesh.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.meshspan.api.Meshspan;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.ledger.Ledger;
import io.meshspan.mesh.ledger.LedgerEntry;
import io.meshspan.mesh.ledger.Receipt;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Concurrent transactions of an account in the real EVM. */
class WalletTest {
  private static final Account PAYER = Account.named("payer");
  private static final Address PAYEE = Account.named("payee").address();

  private Ledger ledger;
  private Wallet wallet;
  private EvmExecution evm;
  private long index;
  private boolean isDown;
  @TempDir Path directory;

  @BeforeEach
  void open() throws IOException {
    evm = EvmExecution.open(directory.resolve("state"), List.of(PAYER.address()));
    ledger = Ledger.open(directory, evm, Meshspan.of(OpenTelemetry.noop()));
    ledger.follow();
    wallet = new Wallet(PAYER, evm, ledger, this::append, Clock.systemUTC());
  }

  @AfterEach
  void close() throws IOException {
    ledger.close();
  }

  private synchronized CompletableFuture<?> append(Bytes entry) {
    if (isDown) {
      return CompletableFuture.failedFuture(new IOException("no leader"));
    }
    ledger.apply(++index, entry);
    return CompletableFuture.completedFuture(index);
  }

  private synchronized void endBlock() {
    ledger
        .cutBlockAfter(Duration.ZERO, Clock.systemUTC().instant())
        .map(LedgerEntry::encode)
        .ifPresent(entry -> ledger.apply(++index, entry));
  }

  private synchronized long logged() {
    return index;
  }

  private synchronized void setDown(boolean down) {
    isDown = down;
  }

  private CompletableFuture<Receipt> pay() {
    return wallet.pay(PAYEE, BigInteger.ONE);
  }

  @Test
  void concurrentTransactionsShareABlockInOrder() {
    List<CompletableFuture<Receipt>> payments = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      payments.add(pay());
    }
    await().until(() -> logged() == 20);
    assertThat(payments).as("no block yet").noneMatch(CompletableFuture::isDone);
    endBlock();
    assertThat(payments).allMatch(payment -> payment.join().isCommitted());
    assertThat(ledger.tip().height()).isEqualTo(1);
    assertThat(evm.balance(ledger.tip(), PAYEE)).isEqualTo(20);
  }

  @Test
  void afterALostTransactionTheNextWaitsForPendingOnes() {
    CompletableFuture<Receipt> first = pay();
    await().until(() -> logged() == 1);
    setDown(true);
    CompletableFuture<Receipt> lost = pay();
    await().until(lost::isCompletedExceptionally);
    setDown(false);
    CompletableFuture<Receipt> next = pay();
    endBlock();
    assertThat(first.join().isCommitted()).isTrue();
    await()
        .until(
            () -> {
              endBlock();
              return next.isDone();
            });
    assertThat(next.join().isCommitted()).as(next.join().reason()).isTrue();
    assertThat(evm.balance(ledger.tip(), PAYEE)).isEqualTo(2);
  }
}
