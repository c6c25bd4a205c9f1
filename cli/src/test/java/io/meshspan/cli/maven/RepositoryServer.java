package io.meshspan.cli.maven;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves one file at every path, as a repository or as a proxy, and misbehaves on request. */
final class RepositoryServer implements AutoCloseable {
  private static final Pattern RANGE = Pattern.compile("Range: bytes=(\\d+)-");

  /** The heads of all requests. */
  final List<String> requests = new CopyOnWriteArrayList<>();

  /** For the next responses: after how many bytes of the body the connection closes. */
  final Queue<Integer> interruptions = new ConcurrentLinkedQueue<>();

  /** For the next responses: a status and further header lines, instead of the file. */
  final Queue<String> refusals = new ConcurrentLinkedQueue<>();

  volatile byte[] content;
  volatile boolean hasRanges = true;

  private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());

  RepositoryServer(byte[] content) throws IOException {
    this.content = content;
    Thread thread = new Thread(this::serve);
    thread.setDaemon(true);
    thread.start();
  }

  int port() {
    return server.getLocalPort();
  }

  String url() {
    return "http://127.0.0.1:" + port();
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        BufferedReader in =
            new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
        String head = String.join("\n", in.lines().takeWhile(line -> !line.isEmpty()).toList());
        requests.add(head);
        respond(head, client.getOutputStream());
      } catch (IOException e) {
        // closed by either side
      }
    }
  }

  private void respond(String request, OutputStream out) throws IOException {
    String refusal = refusals.poll();
    if (refusal != null) {
      writeHead(refusal, 0, out);
      return;
    }
    Matcher range = RANGE.matcher(request);
    int from = hasRanges && range.find() ? Integer.parseInt(range.group(1)) : 0;
    int length = content.length - from;
    writeHead(from == 0 ? "200 OK" : "206 Partial Content", length, out);
    Integer interruption = interruptions.poll();
    out.write(content, from, interruption == null ? length : interruption);
  }

  private static void writeHead(String status, int length, OutputStream out) throws IOException {
    String head = "HTTP/1.1 " + status + "\r\nConnection: close\r\nContent-Length: " + length;
    out.write((head + "\r\n\r\n").getBytes(ISO_8859_1));
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
