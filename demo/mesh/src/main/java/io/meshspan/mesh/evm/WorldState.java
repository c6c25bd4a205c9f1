package io.meshspan.mesh.evm;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import org.web3j.crypto.Hash;
import org.web3j.rlp.RlpEncoder;
import org.web3j.rlp.RlpList;
import org.web3j.rlp.RlpString;
import org.web3j.utils.Numeric;

/**
 * All accounts of a chain. Immutable; changed states share unchanged parts.
 *
 * <p>Addresses have 20 bytes; amounts are in wei.
 */
public final class WorldState {
  /** Size of a number, hash or storage slot in bytes. */
  static final int WORD = 32;

  static final int ADDRESS = 20;

  public static final WorldState EMPTY =
      new WorldState(StateTrie.empty(account -> RlpEncoder.encode(account.encode())));

  private final StateTrie<AccountState> accounts;

  WorldState(StateTrie<AccountState> accounts) {
    this.accounts = accounts;
  }

  StateTrie<AccountState> accounts() {
    return accounts;
  }

  /**
   * An account.
   *
   * @param storage non-zero values by the hash of their slot
   */
  record AccountState(
      long nonce, BigInteger balance, Digest codeHash, Bytes code, StateTrie<Bytes> storage) {
    static final AccountState NEW =
        of(0, BigInteger.ZERO, Bytes.empty(), StateTrie.empty(AccountState::encodeWord));

    static AccountState of(long nonce, BigInteger balance, Bytes code, StateTrie<Bytes> storage) {
      Digest codeHash = new Digest(Bytes.of(Hash.sha3(code.toArray())));
      return new AccountState(nonce, balance, codeHash, code, storage);
    }

    private static byte[] encodeWord(Bytes word) {
      return RlpEncoder.encode(RlpString.create(new BigInteger(1, word.toArray())));
    }

    private RlpList encode() {
      return new RlpList(
          RlpString.create(nonce),
          RlpString.create(balance),
          RlpString.create(storage.root()),
          RlpString.create(codeHash.bytes().toArray()));
    }

    /** Reads the changes that a transaction made to the account. */
    private AccountState changed(ByteBuffer changes) {
      long newNonce = changes.getLong();
      BigInteger newBalance = new BigInteger(1, read(changes, WORD));
      Digest newCodeHash = new Digest(Bytes.of(read(changes, WORD)));
      byte[] newCode = read(changes, changes.getInt());
      StateTrie<Bytes> newStorage = storage;
      for (int left = changes.getInt(); left > 0; left--) {
        byte[] slot = Hash.sha3(read(changes, WORD));
        newStorage = newStorage.with(slot, wordOrNull(read(changes, WORD)));
      }
      return new AccountState(
          newNonce,
          newBalance,
          newCodeHash,
          newCode.length == 0 ? code : Bytes.of(newCode),
          newStorage);
    }

    private static Bytes wordOrNull(byte[] word) {
      for (byte each : word) {
        if (each != 0) {
          return Bytes.of(word);
        }
      }
      return null;
    }
  }

  /** Returns a state with a new account. */
  public WorldState withBalance(Bytes address, BigInteger balance) {
    AccountState account = AccountState.of(0, balance, Bytes.empty(), AccountState.NEW.storage);
    return new WorldState(accounts.with(Hash.sha3(address.toArray()), account));
  }

  public long nonce(Bytes address) {
    return account(address.toArray()).nonce;
  }

  public BigInteger balance(Bytes address) {
    return account(address.toArray()).balance;
  }

  /** Returns the code of a contract, or no bytes. */
  public Bytes code(Bytes address) {
    return account(address.toArray()).code;
  }

  /** Returns the state root, as defined by Ethereum. */
  public Digest root() {
    return new Digest(Bytes.of(accounts.root()));
  }

  private AccountState account(byte[] address) {
    AccountState account = accountOrNull(address);
    return account == null ? AccountState.NEW : account;
  }

  AccountState accountOrNull(byte[] address) {
    return accounts.get(Hash.sha3(address));
  }

  /** Returns null for zero. */
  Bytes storageOrNull(byte[] address, byte[] slot) {
    return account(address).storage.get(Hash.sha3(slot));
  }

  /**
   * Returns the state after a transaction.
   *
   * @param changes of {@link ExecutionResult#changes}
   */
  public WorldState after(Bytes changes) {
    return changes.isEmpty() ? this : after(ByteBuffer.wrap(changes.toArray()));
  }

  /** Reads the changes of one transaction. */
  WorldState after(ByteBuffer changes) {
    StateTrie<AccountState> changed = accounts;
    for (int left = changes.getInt(); left > 0; left--) {
      byte[] key = Hash.sha3(read(changes, ADDRESS));
      boolean isDeleted = changes.get() == 0;
      AccountState before = changed.get(key);
      changed =
          changed.with(
              key,
              isDeleted ? null : (before == null ? AccountState.NEW : before).changed(changes));
    }
    return new WorldState(changed);
  }

  static byte[] read(ByteBuffer from, int length) {
    byte[] bytes = new byte[length];
    from.get(bytes);
    return bytes;
  }

  static byte[] word(BigInteger number) {
    return Numeric.toBytesPadded(number, WORD);
  }
}
