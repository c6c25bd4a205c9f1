package io.meshspan.mesh.contract;

import io.meshspan.api.propagation.TraceContext;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.ledger.Ledger;
import io.meshspan.mesh.ledger.LedgerEntry;
import io.meshspan.mesh.ledger.Receipt;
import io.meshspan.mesh.ledger.Transaction;
import io.meshspan.mesh.ledger.TransactionType;
import io.opentelemetry.context.Context;
import java.math.BigInteger;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Submits an account's transactions in order. Each is signed when the previous one is in the log,
 * so several can be pending.
 *
 * <pre>{@code
 * Wallet wallet = new Wallet(account, evm, ledger, settings::append, Clock.systemUTC());
 * CompletableFuture<Receipt> receipt = wallet.call(contract, call, 100_000);
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class Wallet {
  private static final Duration RECEIPT_TIMEOUT = Duration.ofSeconds(30);
  private static final long PAYMENT_GAS = 21_000;

  private final Account account;
  private final Ledger ledger;
  private final Function<Bytes, CompletableFuture<?>> log;
  private final Clock clock;
  private final Nonces nonces;
  private CompletableFuture<?> last = CompletableFuture.completedFuture(null);

  /**
   * @param log appends an entry to the log, in the span of the transaction's submitter
   */
  public Wallet(
      Account account,
      EvmExecution evm,
      Ledger ledger,
      Function<Bytes, CompletableFuture<?>> log,
      Clock clock) {
    this.account = account;
    this.ledger = ledger;
    this.log = log;
    this.clock = clock;
    this.nonces = new Nonces(() -> evm.nonce(ledger.tip(), account.address()));
  }

  public Address address() {
    return account.address();
  }

  public CompletableFuture<Receipt> call(Address contract, Bytes call, long gas) {
    return submit(
        TransactionType.CONTRACT_CALL, Optional.of(contract), BigInteger.ZERO, nonce -> call, gas);
  }

  public CompletableFuture<Receipt> pay(Address to, BigInteger wei) {
    return submit(
        TransactionType.TRANSFER, Optional.of(to), wei, nonce -> Bytes.empty(), PAYMENT_GAS);
  }

  /**
   * Deploys a contract that depends on the nonce.
   *
   * @param initCode returns the deployment code for a nonce
   */
  public CompletableFuture<Receipt> deploy(LongFunction<Bytes> initCode, long gas) {
    return submit(
        TransactionType.CONTRACT_DEPLOYMENT, Optional.empty(), BigInteger.ZERO, initCode, gas);
  }

  private synchronized CompletableFuture<Receipt> submit(
      TransactionType type,
      Optional<Address> to,
      BigInteger value,
      LongFunction<Bytes> data,
      long gas) {
    Context caller = Context.current();
    CompletableFuture<Receipt> receipt = new CompletableFuture<>();
    last =
        last.thenCompose(nothing -> nonces.ready())
            .thenCompose(
                nothing ->
                    caller
                        .wrapSupplier(() -> append(type, signed(to, value, data, gas), receipt))
                        .get())
            .handleAsync(
                (index, failure) -> failure != null && receipt.completeExceptionally(failure));
    return receipt;
  }

  private Bytes signed(Optional<Address> to, BigInteger value, LongFunction<Bytes> data, long gas) {
    long nonce = nonces.take();
    return account.sign(nonce, to, value, data.apply(nonce), gas);
  }

  /** Completes when the transaction is in the log. The receipt follows with the block. */
  private CompletableFuture<?> append(
      TransactionType type, Bytes signed, CompletableFuture<Receipt> receipt) {
    Transaction transaction =
        new Transaction(type, clock.instant(), TraceContext.current(), signed);
    CompletableFuture<Receipt> executed = ledger.receiptOf(transaction.id());
    var unused =
        executed
            .orTimeout(RECEIPT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
            .whenComplete(
                (result, failure) -> {
                  ledger.forget(transaction.id());
                  nonces.release(failure == null && !result.isRejected());
                  if (failure == null) {
                    receipt.complete(result);
                  } else {
                    receipt.completeExceptionally(failure);
                  }
                });
    return log.apply(new LedgerEntry.Submitted(transaction).encode())
        .whenComplete(
            (index, failure) -> {
              if (failure != null) {
                executed.completeExceptionally(failure);
              }
            });
  }
}
