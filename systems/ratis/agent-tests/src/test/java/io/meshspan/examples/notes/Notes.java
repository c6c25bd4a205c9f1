package io.meshspan.examples.notes;

import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;

/**
 * A program on Ratis that stores notes. One process runs any of a group's servers, and a client. It
 * answers each line of standard input with one line; see {@link #answer}.
 *
 * <p>Arguments: the transport, the directory, and the ports of the servers n0, n1 and so on. With
 * the system property {@code notes.library} it uses Meshspan's library, otherwise no tracing code
 * runs but the span of a request.
 */
public final class Notes {
  public static final UUID GROUP = UUID.fromString("02511d47-d67c-49a3-9011-abb3109a44c1");

  private final Map<String, NoteServer> servers = new HashMap<>();
  private final SupportedRpcType transport;
  private final Path directory;
  private final RaftGroup group;
  private final Tracing tracing;
  private RaftClient client; // created by the first request

  private Notes(String[] arguments, Tracing tracing) {
    this.transport = SupportedRpcType.valueOf(arguments[0]);
    this.directory = Path.of(arguments[1]);
    this.tracing = tracing;
    List<RaftPeer> peers = new ArrayList<>();
    for (int i = 2; i < arguments.length; i++) {
      peers.add(
          RaftPeer.newBuilder()
              .setId("n" + (i - 2))
              .setAddress("127.0.0.1:" + arguments[i])
              .build());
    }
    this.group = RaftGroup.valueOf(RaftGroupId.valueOf(GROUP), peers);
  }

  public static void main(String[] arguments) throws IOException {
    Notes notes =
        new Notes(
            arguments,
            Boolean.getBoolean("notes.library") ? LibraryTracing.start() : new Tracing());
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      try {
        System.out.println(notes.answer(line.split(" ", -1)));
      } catch (IOException | RuntimeException e) {
        System.out.println(("failed: " + e).replace('\n', ' '));
      }
    }
    System.exit(0); // Ratis's threads are not daemons
  }

  private String answer(String[] words) throws IOException {
    String argument = words[1];
    return switch (words[0]) {
      case "start" -> start(argument);
      case "stop" -> servers.remove(argument).stop();
      case "applied" -> servers.get(argument).applied();
      case "stored" -> servers.get(argument).stored();
      case "leads" -> String.valueOf(servers.get(argument).leads());
      case "elect" ->
          String.valueOf(
              client().admin().transferLeadership(RaftPeerId.valueOf(argument), 5_000).isSuccess());
      case "write" -> request(() -> tracing.send(client(), message(argument)));
      case "write-async" -> request(() -> tracing.sendAsync(client(), message(argument)).join());
      case "submit" -> request(() -> servers.get(words[2]).submit(message(argument)));
      default -> throw new IllegalArgumentException("unknown command " + words[0]);
    };
  }

  private String start(String id) throws IOException {
    NoteServer server = new NoteServer(group, id, transport, directory.resolve(id), tracing);
    servers.put(id, server);
    return server.start();
  }

  /** A note is text, or {@code 0x} and hexadecimal digits. */
  private static Message message(String note) {
    return note.startsWith("0x")
        ? Message.valueOf(ByteString.copyFrom(HexFormat.of().parseHex(note.substring(2))))
        : Message.valueOf(note);
  }

  /** Returns the reply and the ID of the request's trace. */
  private static String request(Request request) throws IOException {
    Span span = GlobalOpenTelemetry.getTracer("notes").spanBuilder("request").startSpan();
    Scope scope = span.makeCurrent();
    try {
      String reply = request.send().getMessage().getContent().toStringUtf8();
      return reply + " " + span.getSpanContext().getTraceId();
    } finally {
      scope.close();
      span.end();
    }
  }

  private RaftClient client() {
    if (client == null) {
      RaftProperties properties = new RaftProperties();
      RaftConfigKeys.Rpc.setType(properties, transport);
      client =
          RaftClient.newBuilder()
              .setProperties(properties)
              .setRaftGroup(group)
              .setRetryPolicy(
                  RetryPolicies.retryForeverWithSleep(
                      TimeDuration.valueOf(50, TimeUnit.MILLISECONDS)))
              .build();
    }
    return client;
  }

  @FunctionalInterface
  private interface Request {
    RaftClientReply send() throws IOException;
  }
}
