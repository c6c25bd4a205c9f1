package io.meshspan.mesh.ledger;

import io.meshspan.api.Meshspan;
import io.meshspan.api.ledger.TransactionOutcome;
import io.meshspan.mesh.bytes.Bytes;
import io.meshspan.mesh.bytes.Digest;
import java.util.List;

/**
 * Executes notes without a virtual machine, and rejects other transactions. The state is a hash
 * over all notes, so every state is available.
 */
public final class NoteExecution implements TransactionExecutor {
  @Override
  public Digest genesis() {
    return Digest.ZERO;
  }

  @Override
  public boolean has(Digest stateRoot) {
    return true;
  }

  @Override
  public Run begin(Digest stateRoot, BlockContext block, Meshspan meshspan) {
    return new NoteRun(stateRoot);
  }

  @Override
  public void close() {
    // nothing to close
  }

  private static final class NoteRun implements Run {
    private Digest state;

    NoteRun(Digest state) {
      this.state = state;
    }

    @Override
    public Receipt execute(Transaction transaction) {
      if (transaction.type() != TransactionType.NOTE) {
        return Receipt.rejected("only notes are taken where there is no virtual machine");
      }
      state = Digest.sha256(state.bytes(), transaction.id().bytes());
      return new Receipt(TransactionOutcome.COMMITTED, 0, "", Bytes.empty(), List.of());
    }

    @Override
    public Digest seal() {
      return state;
    }
  }
}
