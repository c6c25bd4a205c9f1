package io.meshspan.store.disk;

import io.meshspan.store.AppendOutcome.Stored;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** A child process that appends spans forever and prints the number of each acknowledged one. */
final class AppendingProcess {
  private AppendingProcess() {}

  public static void main(String[] args) throws Exception {
    PrintStream out = new PrintStream(System.out, true, "US-ASCII");
    long first = Long.parseLong(args[1]);
    // A tiny memtable, so that flushes and merges run during the appends.
    DiskStoreOptions options = DiskStoreOptions.standard().memTableSpans(25);
    try (DiskStore store = DiskStore.open(Path.of(args[0]), options)) {
      for (long number = first; ; number++) {
        if (store.append(List.of(NumberedSpans.of(number))) instanceof Stored) {
          out.println(number);
        }
      }
    }
  }
}
