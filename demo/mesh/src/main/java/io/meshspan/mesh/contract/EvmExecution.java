package io.meshspan.mesh.contract;

import io.meshspan.api.Meshspan;
import io.meshspan.api.ledger.TransactionOutcome;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import io.meshspan.mesh.evm.BlockEnvironment;
import io.meshspan.mesh.evm.Evm;
import io.meshspan.mesh.evm.EvmMessage;
import io.meshspan.mesh.evm.ExecutionResult;
import io.meshspan.mesh.evm.StateStore;
import io.meshspan.mesh.evm.WorldState;
import io.meshspan.mesh.ledger.BlockContext;
import io.meshspan.mesh.ledger.BlockHeader;
import io.meshspan.mesh.ledger.Receipt;
import io.meshspan.mesh.ledger.Transaction;
import io.meshspan.mesh.ledger.TransactionExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Executes the ledger's transactions in an EVM with the rules of the Shanghai fork.
 *
 * <pre>{@code
 * EvmExecution evm = EvmExecution.open(directory, List.of(alice.address(), bob.address()));
 * Ledger ledger = Ledger.open(blocks, evm, meshspan);
 * Bytes result = evm.view(ledger.tip(), governor, call);
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class EvmExecution implements TransactionExecutor {
  private final Evm evm = new Evm(ChainRules.ID);
  private final ContractNames names = new ContractNames();
  private final StateStore states;

  private EvmExecution(StateStore states) {
    this.states = states;
  }

  /**
   * Opens the states in a directory, or creates them.
   *
   * @param endowed accounts with an initial balance
   * @throws IOException if the directory or its files cannot be read or written
   */
  public static EvmExecution open(Path directory, List<Address> endowed) throws IOException {
    Files.createDirectories(directory);
    WorldState genesis = WorldState.EMPTY;
    for (Address each : endowed) {
      genesis = genesis.withBalance(each.bytes(), ChainRules.ENDOWMENT);
    }
    return new EvmExecution(StateStore.open(directory.resolve("states"), genesis));
  }

  @Override
  public Digest genesis() {
    return states.genesis();
  }

  @Override
  public boolean has(Digest stateRoot) {
    return states.get(stateRoot).isPresent();
  }

  @Override
  public Run begin(Digest stateRoot, BlockContext block, Meshspan meshspan) {
    return new BlockRun(stateRoot, environment(block), new CallSpans(meshspan, names));
  }

  /** The execution of one block. */
  private final class BlockRun implements Run {
    private final Digest parent;
    private final BlockEnvironment block;
    private final CallSpans spans;
    private final List<Bytes> changes = new ArrayList<>();
    private WorldState state;

    BlockRun(Digest parent, BlockEnvironment block, CallSpans spans) {
      this.parent = parent;
      this.block = block;
      this.spans = spans;
      this.state = state(parent);
    }

    @Override
    public Receipt execute(Transaction transaction) {
      return execute(transaction, sender -> {});
    }

    @Override
    public Receipt execute(Transaction transaction, Consumer<String> sender) {
      SignedTransaction signed;
      try {
        signed = SignedTransaction.decode(transaction.payload());
      } catch (SignedTransaction.MalformedException e) {
        return Receipt.rejected(e.getMessage());
      }
      sender.accept(signed.from().toString());
      if (signed.type() != transaction.type()) {
        return Receipt.rejected(
            "the payload is a "
                + signed.type().wireName()
                + ", not a "
                + transaction.type().wireName());
      }
      Optional<String> error = validate(signed);
      return error.isPresent() ? Receipt.rejected(error.get()) : executeValid(signed);
    }

    private Optional<String> validate(SignedTransaction signed) {
      long nonce = state.nonce(signed.from().bytes());
      if (signed.nonce() != nonce) {
        return Optional.of("the nonce is " + signed.nonce() + ", expected " + nonce);
      }
      if (signed.gasLimit() > ChainRules.MAX_GAS) {
        return Optional.of("the gas limit is above " + ChainRules.MAX_GAS);
      }
      long intrinsicGas = SignedTransaction.intrinsicGas(signed.to().isEmpty(), signed.data());
      if (signed.gasLimit() < intrinsicGas) {
        return Optional.of("the gas limit is below the intrinsic gas of " + intrinsicGas);
      }
      if (signed.maxFee().compareTo(ChainRules.GAS_PRICE) < 0) {
        return Optional.of("the maximum fee is below the gas price");
      }
      BigInteger fee = ChainRules.GAS_PRICE.multiply(BigInteger.valueOf(signed.gasLimit()));
      return state.balance(signed.from().bytes()).compareTo(fee.add(signed.value())) < 0
          ? Optional.of("the sender has insufficient funds")
          : Optional.empty();
    }

    private Receipt executeValid(SignedTransaction signed) {
      EvmMessage message =
          new EvmMessage(
              signed.from().bytes(),
              signed.to().map(Address::bytes),
              signed.value(),
              signed.data(),
              signed.gasLimit(),
              signed.nonce());
      ExecutionResult result = spans.trace(message, () -> evm.execute(state, block, message));
      if (!result.isValid()) {
        return Receipt.rejected(result.error());
      }
      state = state.after(result.changes());
      changes.add(result.changes());
      if (!result.error().isEmpty()) {
        String reason = RevertedException.describe(result.error(), result.output());
        return new Receipt(
            TransactionOutcome.REVERTED, result.gasUsed(), reason, result.output(), List.of());
      }
      return new Receipt(
          TransactionOutcome.COMMITTED,
          result.gasUsed(),
          "",
          signed.to().isEmpty() ? Bytes.empty() : result.output(), // a deployment's is the code
          result.events().stream().map(BlockRun::event).toList());
    }

    private static Receipt.Event event(ExecutionResult.Event event) {
      return new Receipt.Event(
          new Address(event.address()).toString(), event.topics(), event.data());
    }

    @Override
    public Digest seal() {
      try {
        return states.add(parent, state, changes);
      } catch (IOException e) {
        throw new UncheckedIOException("cannot write the ledger's state", e);
      }
    }
  }

  private WorldState state(Digest root) {
    return states
        .get(root)
        .orElseThrow(() -> new IllegalStateException("state " + root + " is no longer available"));
  }

  private WorldState state(BlockHeader at) {
    return state(at.stateRoot());
  }

  private static BlockEnvironment environment(BlockContext block) {
    return new BlockEnvironment(
        block.height(),
        block.time(),
        ChainRules.MAX_GAS,
        ChainRules.GAS_PRICE.longValueExact(),
        block.parent());
  }

  /**
   * Calls a view function.
   *
   * @param at block whose resulting state is read
   * @throws RevertedException if the call fails
   */
  public Bytes view(BlockHeader at, Address contract, Bytes call) throws RevertedException {
    return simulate(at, Address.ZERO, contract, call);
  }

  /**
   * Simulates a transaction without changing the state.
   *
   * @param at block whose resulting state is used
   * @throws RevertedException if the transaction would fail
   */
  public Bytes simulate(BlockHeader at, Address from, Address contract, Bytes call)
      throws RevertedException {
    EvmMessage message =
        new EvmMessage(
            from.bytes(),
            Optional.of(contract.bytes()),
            BigInteger.ZERO,
            call,
            ChainRules.MAX_GAS,
            0);
    BlockContext block = new BlockContext(at.height(), at.time(), at.parent());
    ExecutionResult result = evm.call(state(at), environment(block), message);
    if (!result.error().isEmpty()) {
      throw new RevertedException(result.error(), result.output());
    }
    return result.output();
  }

  public long nonce(BlockHeader at, Address account) {
    return state(at).nonce(account.bytes());
  }

  /** Returns the balance in wei. */
  public BigInteger balance(BlockHeader at, Address account) {
    return state(at).balance(account.bytes());
  }

  /** Returns the size of a contract's code in bytes; 0 if there is no contract. */
  public int codeSize(BlockHeader at, Address address) {
    return state(at).code(address.bytes()).size();
  }

  @Override
  public void close() {
    try {
      states.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the ledger's states", e);
    }
  }
}
