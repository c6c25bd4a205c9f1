package io.meshspan.instrumentation.web3j;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** The accounts on one node. All nodes of the process share the limits. Thread-safe. */
final class Accounts {
  private static final int MAX_ACCOUNTS = 2_048;
  private static final int MAX_BUSY = 32;
  private static final AtomicLong NODES = new AtomicLong();
  private static final RecentMap<Account> ALL = new RecentMap<>(MAX_ACCOUNTS);

  /** The accounts that keep many nonces, by their latest transaction. Guarded by itself. */
  private static final Set<Account> BUSY = new LinkedHashSet<>();

  private final String prefix = NODES.incrementAndGet() + " ";

  Account of(String address) {
    return ALL.getOrAdd(prefix + address, Account::new);
  }

  /** Makes room for a new nonce. Nonces pile up if the application asks for no receipts. */
  static void onSending(Account account) {
    if (!account.isBusy()) {
      return;
    }
    synchronized (BUSY) {
      BUSY.remove(account);
      BUSY.add(account);
      if (BUSY.size() > MAX_BUSY) {
        Account oldest = BUSY.iterator().next();
        BUSY.remove(oldest);
        oldest.trim();
      }
    }
  }
}
