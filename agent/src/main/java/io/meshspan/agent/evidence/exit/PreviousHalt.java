package io.meshspan.agent.evidence.exit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.meshspan.agent.evidence.TextFilter;
import io.meshspan.agent.evidence.UserFolder;
import io.meshspan.agent.evidence.guard.Overridable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Passes the message of a halt's error to the node's next start, in a file that only its user can
 * read. The filter takes longer than a halt may wait. The next start has that time, and so has the
 * filtered message ready if it halts with the same one.
 */
final class PreviousHalt {
  private static final int MAX_BYTES = 16_384;

  private final Map<String, String> filtered = new ConcurrentHashMap<>();
  private volatile FileAttribute<?>[] ownerOnly;
  private volatile Path file; // null unless the folder is usable
  private String[] saved = {}; // the names of the classes in one line, then the message

  /** Reads and deletes the file, if there is one. May block. */
  void load(Path temporary, String launchId) {
    try {
      ownerOnly = UserFolder.permissions(temporary, "rw-------");
      file = UserFolder.in(temporary).resolve("halt-" + launchId);
      if (Files.isRegularFile(file, NOFOLLOW_LINKS)) {
        try (InputStream in = Files.newInputStream(file)) {
          saved = new String(in.readNBytes(MAX_BYTES), UTF_8).split("\n", 2);
        }
        Files.delete(file);
      }
    } catch (IOException e) {
      // Usual in a read-only container.
    }
  }

  /**
   * Filters the loaded message. A later call may keep more, such as a directory of the server.
   *
   * @param main its class loader has the program's classes; null if it is unknown
   */
  void filter(TextFilter filter, Thread main) {
    if (saved.length == 2) {
      ClassLoader loader = main == null ? null : Overridable.contextLoaderOf(main);
      List<StackTraceElement> frames =
          List.of(saved[0].split(" ", -1)).stream()
              .map(name -> new StackTraceElement(name, "", null, 0))
              .toList();
      filtered.put(saved[1], filter.message(saved[1], frames, loader));
    }
  }

  /** The filtered form of a message; null unless the previous halt had the same. Never blocks. */
  String filtered(String message) {
    return message == null ? null : filtered.get(message);
  }

  /** Saves a message with the frames of the code that wrote it. */
  void save(String message, List<StackTraceElement> frames) {
    StringBuilder content = new StringBuilder();
    for (StackTraceElement frame : frames) {
      content.append(frame.getClassName()).append(' ');
    }
    byte[] bytes = content.append('\n').append(message).toString().getBytes(UTF_8);
    if (file != null) {
      try (var out = Files.newByteChannel(file, Set.of(CREATE_NEW, WRITE), ownerOnly)) {
        out.write(ByteBuffer.wrap(bytes));
      } catch (IOException e) {
        // The disk may be what has failed.
      }
    }
  }
}
