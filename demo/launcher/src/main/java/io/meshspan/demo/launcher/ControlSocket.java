package io.meshspan.demo.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.meshspan.cli.common.ProgramName;
import io.meshspan.cli.common.UserErrorException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Receives commands for a running demo on a Unix domain socket, in a folder that only its user can
 * enter. A request is a line; the response starts with the line {@code ok} or {@code no}.
 */
final class ControlSocket implements AutoCloseable {
  private static final int MAX_LENGTH = 4_096;
  private static final Set<PosixFilePermission> OWNER_ONLY =
      PosixFilePermissions.fromString("rwx------");

  private final ServerSocketChannel server;
  private final Path path;

  private ControlSocket(ServerSocketChannel server, Path path) {
    this.server = server;
    this.path = path;
  }

  record Response(boolean isOk, List<String> lines) {}

  private static Path pathOf(int portOffset) {
    String user = System.getProperty("user.name").replaceAll("[^A-Za-z0-9]", "_");
    return Path.of(System.getProperty("java.io.tmpdir"), "meshspan-" + user, "demo-" + portOffset);
  }

  private static void createPrivate(Path folder) throws IOException {
    if (!folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.createDirectories(folder); // Windows: the temporary folder belongs to the user
      return;
    }
    try {
      Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    } catch (FileAlreadyExistsException e) {
      // With these permissions, a folder of another user cannot be written to.
      if (!Files.getPosixFilePermissions(folder, LinkOption.NOFOLLOW_LINKS).equals(OWNER_ONLY)) {
        throw new IOException("others can enter " + folder, e);
      }
    }
  }

  /**
   * Accepts requests until it is closed.
   *
   * @param handler returns the response lines; called in a thread for each connection. Exceptions
   *     become {@code no} responses
   */
  static ControlSocket open(int portOffset, Function<String, List<String>> handler) {
    Path path = pathOf(portOffset);
    try {
      createPrivate(path.getParent());
      Files.deleteIfExists(path); // left by a demo that was killed, since its ports are free
      ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
      server.bind(UnixDomainSocketAddress.of(path));
      ControlSocket socket = new ControlSocket(server, path);
      Daemon.start("control", () -> socket.acceptAll(handler));
      return socket;
    } catch (IOException | UnsupportedOperationException e) {
      throw new UserErrorException("Cannot open " + path + " (" + e.getMessage() + ").", e);
    }
  }

  private void acceptAll(Function<String, List<String>> handler) {
    while (server.isOpen()) {
      try {
        SocketChannel client = server.accept();
        Daemon.start("control", () -> respond(client, handler));
      } catch (IOException e) {
        // closed
      }
    }
  }

  private static void respond(SocketChannel channel, Function<String, List<String>> handler) {
    try (SocketChannel client = channel) {
      List<String> response = new ArrayList<>();
      try {
        response.addAll(handler.apply(readLine(client)));
        response.add(0, "ok");
      } catch (RuntimeException e) {
        response.clear();
        response.addAll(List.of("no", String.valueOf(e.getMessage())));
      }
      client.write(ByteBuffer.wrap((String.join("\n", response) + "\n").getBytes(UTF_8)));
    } catch (IOException e) {
      // The client has disconnected.
    }
  }

  private static String readLine(SocketChannel client) throws IOException {
    ByteBuffer line = ByteBuffer.allocate(MAX_LENGTH);
    while (line.position() == 0 || line.get(line.position() - 1) != '\n') {
      if (!line.hasRemaining() || client.read(line) < 0) {
        throw new IOException("no line");
      }
    }
    return new String(line.array(), 0, line.position() - 1, UTF_8);
  }

  /** Sends a request to the demo with this port offset. */
  static Response request(int portOffset, String line) {
    Path path = pathOf(portOffset);
    try (SocketChannel demo = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
      demo.write(ByteBuffer.wrap((line + "\n").getBytes(UTF_8)));
      BufferedReader lines =
          new BufferedReader(new InputStreamReader(Channels.newInputStream(demo), UTF_8));
      boolean isOk = "ok".equals(lines.readLine());
      return new Response(isOk, lines.lines().toList());
    } catch (UnsupportedOperationException e) {
      throw new UserErrorException(
          "Faults need Unix domain sockets, which this system lacks; Windows has them since"
              + " Windows 10.",
          e);
    } catch (IOException e) {
      throw new UserErrorException(
          "No running demo found"
              + (portOffset == 0 ? "" : " with --port-offset " + portOffset)
              + ": start one with \""
              + ProgramName.commandLine("demo")
              + "\", or specify its --port-offset.",
          e);
    }
  }

  @Override
  public void close() {
    try {
      server.close();
      Files.deleteIfExists(path);
    } catch (IOException e) {
      // The next demo replaces the file.
    }
  }
}
