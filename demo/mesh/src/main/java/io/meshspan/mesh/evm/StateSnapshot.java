package io.meshspan.mesh.evm;

import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.evm.WorldState.AccountState;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/**
 * Encodes a state: for each account the hash of its address, its fields, code and storage. The
 * trie's hashes are not stored, so a reader must compare the state root.
 */
final class StateSnapshot {
  private static final int FIXED_FIELDS = 2 * WorldState.WORD + Long.BYTES + 2 * Integer.BYTES;

  private StateSnapshot() {}

  static Bytes write(WorldState state) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    state
        .accounts()
        .forEach(
            (key, account) -> {
              ByteArrayOutputStream slots = new ByteArrayOutputStream();
              account
                  .storage()
                  .forEach(
                      (slot, value) -> {
                        slots.writeBytes(slot);
                        slots.writeBytes(value.toArray());
                      });
              byte[] code = account.code().toArray();
              out.writeBytes(
                  ByteBuffer.allocate(FIXED_FIELDS + code.length)
                      .put(key)
                      .putLong(account.nonce())
                      .put(WorldState.word(account.balance()))
                      .putInt(code.length)
                      .put(code)
                      .putInt(slots.size())
                      .array());
              out.writeBytes(slots.toByteArray());
            });
    return Bytes.of(out.toByteArray());
  }

  static WorldState read(ByteBuffer snapshot) {
    StateTrie<AccountState> accounts = WorldState.EMPTY.accounts();
    while (snapshot.hasRemaining()) {
      byte[] key = WorldState.read(snapshot, WorldState.WORD);
      long nonce = snapshot.getLong();
      BigInteger balance = new BigInteger(1, WorldState.read(snapshot, WorldState.WORD));
      Bytes code = Bytes.of(WorldState.read(snapshot, snapshot.getInt()));
      StateTrie<Bytes> storage = AccountState.NEW.storage();
      for (int left = snapshot.getInt(); left > 0; left -= 2 * WorldState.WORD) {
        byte[] slot = WorldState.read(snapshot, WorldState.WORD);
        storage = storage.with(slot, Bytes.of(WorldState.read(snapshot, WorldState.WORD)));
      }
      accounts = accounts.with(key, AccountState.of(nonce, balance, code, storage));
    }
    return new WorldState(accounts);
  }
}
