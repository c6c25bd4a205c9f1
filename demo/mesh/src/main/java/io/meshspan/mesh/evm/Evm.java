package io.meshspan.mesh.evm;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.web3j.crypto.Hash;
import run.endive.runtime.ByteArrayMemory;
import run.endive.runtime.HostFunction;
import run.endive.runtime.ImportValues;
import run.endive.runtime.Instance;
import run.endive.runtime.Memory;
import run.endive.wasm.types.FunctionType;
import run.endive.wasm.types.ValType;

/**
 * Executes transactions with the rules of Ethereum's Shanghai fork.
 *
 * <pre>{@code
 * Evm evm = new Evm(chainId);
 * ExecutionResult result = evm.execute(state, block, message);
 * WorldState next = state.after(result.changes());
 * }</pre>
 *
 * <p>Thread-safe; executes one message at a time.
 */
public final class Evm {
  // Request flags, as in src/main/rust/src/lib.rs
  private static final int CREATES_CONTRACT = 1;
  private static final int READ_ONLY = 2;
  private static final int RECORDS_FRAMES = 4;

  private static final int ACCOUNT_SIZE = 8 + 2 * WorldState.WORD;

  private final long chainId;
  private final Map<Digest, Bytes> codes = new HashMap<>();
  private Instance module;
  private WorldState state = WorldState.EMPTY;

  public Evm(long chainId) {
    this.chainId = chainId;
    this.module = start();
  }

  private Instance start() {
    ImportValues imports =
        ImportValues.builder()
            .addFunction(
                function("state", "account", 2, args -> readAccount((int) args[0], (int) args[1])),
                function("state", "code_length", 1, args -> code((int) args[0]).size()),
                procedure("state", "code", 2, args -> readCode((int) args[0], (int) args[1])),
                procedure(
                    "state",
                    "storage",
                    3,
                    args -> readStorage((int) args[0], (int) args[1], (int) args[2])),
                procedure(
                    "vm_hooks",
                    "native_keccak256",
                    3,
                    args -> hash((int) args[0], (int) args[1], (int) args[2])))
            .build();
    Instance instance =
        Instance.builder(RevmModule.load())
            .withImportValues(imports)
            .withMachineFactory(RevmModule::create)
            .withMemoryFactory(ByteArrayMemory::new) // a third faster than the default here
            .build();
    instance.export("start").apply(chainId);
    return instance;
  }

  private static HostFunction function(
      String module, String name, int parameters, ToIntFunction<long[]> body) {
    return new HostFunction(
        module,
        name,
        FunctionType.of(Collections.nCopies(parameters, ValType.I32), List.of(ValType.I32)),
        (instance, args) -> new long[] {body.applyAsInt(args)});
  }

  private static HostFunction procedure(
      String module, String name, int parameters, Consumer<long[]> body) {
    return new HostFunction(
        module,
        name,
        FunctionType.of(Collections.nCopies(parameters, ValType.I32), List.of()),
        (instance, args) -> {
          body.accept(args);
          return null;
        });
  }

  // Functions that the module imports

  private Memory memory() {
    return module.memory();
  }

  private int readAccount(int address, int into) {
    WorldState.AccountState account =
        state.accountOrNull(memory().readBytes(address, WorldState.ADDRESS));
    if (account == null) {
      return 0;
    }
    codes.put(account.codeHash(), account.code());
    memory()
        .write(
            into,
            ByteBuffer.allocate(ACCOUNT_SIZE)
                .putLong(account.nonce())
                .put(WorldState.word(account.balance()))
                .put(account.codeHash().bytes().toArray())
                .array());
    return 1;
  }

  private Bytes code(int hash) {
    return codes.get(new Digest(Bytes.of(memory().readBytes(hash, WorldState.WORD))));
  }

  private void readCode(int hash, int into) {
    memory().write(into, code(hash).toArray());
  }

  private void readStorage(int address, int slot, int into) {
    Bytes value =
        state.storageOrNull(
            memory().readBytes(address, WorldState.ADDRESS),
            memory().readBytes(slot, WorldState.WORD));
    if (value != null) { // otherwise the module's zeros remain
      memory().write(into, value.toArray());
    }
  }

  private void hash(int content, int length, int into) {
    memory().write(into, Hash.sha3(memory().readBytes(content, length)));
  }

  /** Executes a transaction with its nonce, fees and refunds, and records its call frames. */
  public ExecutionResult execute(
      WorldState before, BlockEnvironment block, EvmMessage transaction) {
    return run(before, block, transaction, RECORDS_FRAMES);
  }

  /** Executes a call without fees or changes of the state. */
  public ExecutionResult call(WorldState at, BlockEnvironment block, EvmMessage call) {
    return run(at, block, call, READ_ONLY);
  }

  private synchronized ExecutionResult run(
      WorldState before, BlockEnvironment block, EvmMessage message, int flags) {
    state = before;
    codes.clear();
    try {
      byte[] request = request(block, message, flags);
      int address = (int) module.export("request").apply(request.length)[0];
      memory().write(address, request);
      int length = (int) module.export("execute").apply()[0];
      int response = (int) module.export("response").apply()[0];
      return new EvmResponseReader(memory().readBytes(response, length), message.gasLimit()).read();
    } catch (RuntimeException | StackOverflowError e) {
      module = start(); // the failed instance is in an unknown state
      throw new IllegalStateException("the EVM failed: " + e, e);
    }
  }

  private static byte[] request(BlockEnvironment block, EvmMessage message, int flags) {
    boolean creates = message.to().isEmpty();
    Bytes to = message.to().orElse(Bytes.of(new byte[WorldState.ADDRESS]));
    int size = 1 + 6 * Long.BYTES + 2 * WorldState.WORD + 2 * WorldState.ADDRESS;
    return ByteBuffer.allocate(size + message.data().size())
        .put((byte) (flags | (creates ? CREATES_CONTRACT : 0)))
        .putLong(block.gasPrice())
        .putLong(block.number())
        .putLong(block.time().getEpochSecond())
        .putLong(block.gasLimit())
        .put(block.random().bytes().toArray())
        .put(message.from().toArray())
        .put(to.toArray())
        .put(WorldState.word(message.value()))
        .putLong(message.nonce())
        .putLong(message.gasLimit())
        .put(message.data().toArray())
        .array();
  }
}
