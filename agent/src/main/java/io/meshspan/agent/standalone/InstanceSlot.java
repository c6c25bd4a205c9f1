package io.meshspan.agent.standalone;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.meshspan.agent.evidence.UserFolder;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Numbers the processes of a host that have the same launch id and no fixed port. Each locks the
 * first free byte in that id's range of an empty file, so a restarted process gets its number back.
 * All programs of a user share the file, since a killed process could not delete its own.
 * Thread-safe.
 */
final class InstanceSlot {
  private static final int MAX_SLOTS = 1_000;

  private final Path temporary;
  private FileChannel file;

  InstanceSlot(Path temporary) {
    this.temporary = temporary;
  }

  /** Returns the launch id with this process's number; with its pid if it cannot lock the file. */
  synchronized String claim(String launchId) {
    try {
      Path path = UserFolder.in(temporary).resolve("instances.lock");
      long range = Long.parseLong(launchId, 16) * MAX_SLOTS;
      file = FileChannel.open(path, CREATE, READ, WRITE, NOFOLLOW_LINKS);
      for (int slot = 1; slot <= MAX_SLOTS; slot++) {
        if (file.tryLock(range + slot, 1, false) != null) {
          return launchId + "-" + slot;
        }
      }
    } catch (IOException | SecurityException e) {
      // Usual in a read-only container, where the pid stays the same.
    }
    return launchId + "-" + ProcessHandle.current().pid();
  }

  synchronized void release() {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      // The lock ends with the process.
    }
  }
}
