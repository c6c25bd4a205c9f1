package io.meshspan.mesh.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.mesh.topology.NodeId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeOptionsTest {
  @TempDir Path folder;

  @Test
  void optionsAreParsed() {
    String line =
        "--id node-2 --nodes 5 --data d --port-offset 40 --identity unix:/run/d/node-2.sock";
    NodeOptions options = NodeOptions.parse(List.of(line.split(" ")));
    assertThat(options.self()).isEqualTo(new NodeId(2));
    assertThat(options.raft().addressOf(options.self())).isEqualTo("127.0.0.1:17142");
    assertThat(options.gossip().addressOf(options.self())).isEqualTo("127.0.0.1:17242");
    assertThat(options.links().addressOf(options.self())).isEqualTo("127.0.0.1:17342");
    assertThat(options.otlp()).isEqualTo("http://127.0.0.1:4318");
    assertThat(options.identity()).isEqualTo("unix:/run/d/node-2.sock");
    assertThat(options.topology().nodes()).hasSize(5);
    assertThat(options.workload()).isEqualTo(WorkloadOptions.DEFAULT);
  }

  @Test
  void nodesOnTheirOwnHostsHaveDnsNames() {
    String line = "--id node-1 --nodes 3 --data d --domain mesh.example --identity tcp://[::1]:1";
    NodeOptions options = NodeOptions.parse(List.of(line.split(" ")));
    assertThat(options.raft().addressOf(new NodeId(2))).isEqualTo("node-2.mesh.example:17102");
    assertThat(options.gossip().addressOf(new NodeId(3))).isEqualTo("node-3.mesh.example:17203");
    assertThat(options.links().listenOn()).isEqualTo("0.0.0.0");
    assertThat(options.raftDirectory()).as("Raft keeps addresses").asString().contains("example");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --nodes 5 --data d                                                               | Missing required options: '--id=NAME', '--identity=ADDRESS'
          --id node-6 --nodes 5 --data d --identity tcp://[::1]:1                          | --id: must be node-1 to node-5, got "node-6"
          --id one --nodes 5 --data d --identity tcp://[::1]:1                             | --id: must be node-1 to node-5, got "one"
          --id node-1 --nodes 2 --data d --identity tcp://[::1]:1                          | --nodes: must be 3 to 9, got 2
          --id node-1 --nodes many --data d                                                | Invalid value for option '--nodes': 'many' is not an int
          --id node-1 --nodes 5 --data                                                     | Missing required parameter for option '--data' (DIR)
          --id node-1 --nodes 5 --data d --port-offset -1 --identity tcp://[::1]:1         | --port-offset: must be 0 to
          --id node-1 --nodes 5 --data d --port-offset 60000 --identity tcp://[::1]:1      | --port-offset: must be 0 to
          --id node-1 --nodes 5 --data d --domain a/b --identity tcp://[::1]:1             | --domain: must be a name such as
          --id node-1 --nodes 5 --data d --otlp nowhere --identity tcp://[::1]:1           | --otlp: must be like
          --id node-1 --nodes 5 --data d --otlp ftp://x --identity tcp://[::1]:1           | --otlp: must be like
          --id node-1 --nodes 5 --data d --rate 0 --identity tcp://[::1]:1                 | --rate: must be 1 to 50, got 0
          --id node-1 --nodes 5 --data d --ebpf moon --identity tcp://[::1]:1              | option '--ebpf': expected one of [AUTO, KERNEL, USER, OFF]
          --id node-1 --nodes 5 --data d --colour=blue --identity tcp://[::1]:1            | Unknown option: '--colour=blue'
          --id node-1 --node 5 --data d                                                    | did you mean --nodes
          --id node-1 --nodes 5 --data d --identity /run/node-1.sock                       | --identity: must be like unix:/path
          --id node-1 --nodes 5 --data d --identity tcp://localhost:1                      | --identity: must be like unix:/path
          """)
  void invalidOptionsAreReportedInOneLine(String line, String answer) {
    List<String> arguments = List.of(line.split(" +"));
    assertThatThrownBy(() -> NodeOptions.parse(arguments))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(answer);

    ByteArrayOutputStream err = new ByteArrayOutputStream();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int code =
        NodeProcess.run(arguments, new ByteArrayInputStream(new byte[0]), print(out), print(err));
    assertThat(code).isEqualTo(NodeProcess.BAD_USAGE);
    assertThat(err.toString(StandardCharsets.UTF_8)).containsOnlyOnce("\n").contains(answer);
    assertThat(out.size()).isZero();
  }

  @Test
  void theLoadIsDividedAmongAllNodes() {
    WorkloadOptions load = WorkloadOptions.share(20, 5);
    assertThat(load.betweenMessages()).as("16 a second over five").hasMillis(312);
    assertThat(load.betweenTransactions()).as("4 a second over five").hasMillis(1_250);
    assertThat(WorkloadOptions.share(5, 6)).as("what is usual").isEqualTo(WorkloadOptions.DEFAULT);
  }

  @Test
  void theCommandLineOverridesTheFile() throws IOException {
    Path file =
        file(
            """
            # the second of three
            id = node-2
            nodes=3            # all of them
            data   = kept/node-2
            identity = unix:identity/node-2.sock
            port-offset = 40
            """);
    NodeOptions options =
        NodeOptions.parse(List.of("--config", file.toString(), "--port-offset", "50"));
    assertThat(options.self()).isEqualTo(new NodeId(2));
    assertThat(options.topology().nodes()).hasSize(3);
    assertThat(options.links().addressOf(options.self())).isEqualTo("127.0.0.1:17352");
    assertThat(options.data())
        .as("from the file's folder")
        .isEqualTo(folder.resolve("kept/node-2"));
    assertThat(options.identity()).isEqualTo("unix:" + folder.resolve("identity/node-2.sock"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          id = node-1¶node = 3 | :2: unknown name "node"; did you mean nodes?
          id = node-1¶colour = blue | :2: unknown name "colour"; valid names: data, domain,
          id = node-1¶config = other.conf | :2: unknown name "config"
          id = node-1¶ ¶nodes | :3: "nodes" is not of the form name = value
          nodes = | :1: nodes has no value
          nodes = 3¶id = node-1¶nodes = 4 | :3: nodes is already set in line 1
          id = node-9¶nodes = 3¶data = d¶identity = tcp://[::1]:1 | :1: --id: must be node-1 to node-3
          id = node-1¶rate = 99¶nodes = 3¶data = d¶identity = tcp://[::1]:1 | :2: --rate: must be 1 to 50
          id = node-1 # me¶ ¶nodes = many | :3: Invalid value for option '--nodes': 'many' is not an int
          id = node-1¶nodes = 3¶data = d | : Missing required option: '--identity=ADDRESS'
          id = node-1¶nodes = 3¶data = d¶otlp = a b¶identity = tcp://[::1]:1 | :4: --otlp: must be like
          id = node-1¶nodes = 3¶data = d¶identity = /run/node-1.sock | :4: --identity: must be like unix:/path
          """)
  void invalidEntriesAreReportedWithTheirLine(String lines, String answer) throws IOException {
    Path file = file(lines.replace('¶', '\n'));
    assertThatThrownBy(() -> NodeOptions.parse(List.of("--config", file.toString())))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(file + answer)
        .hasMessageNotContaining("\n");
  }

  @Test
  void unreadableFilesAreReportedInOneLine() throws IOException {
    Path binary = Files.write(folder.resolve("binary.conf"), new byte[] {(byte) 0xFF, 0});
    Path nowhere = folder.resolve("nowhere.conf");
    assertThatThrownBy(() -> NodeOptions.parse(List.of("--config", nowhere.toString())))
        .hasMessage("there is no file " + nowhere);
    assertThatThrownBy(() -> NodeOptions.parse(List.of("--config", binary.toString())))
        .hasMessage(binary + ": this file is not UTF-8 text; save or unpack it as UTF-8");
    assertThatThrownBy(() -> NodeOptions.parse(List.of("--config", folder.toString())))
        .hasMessageContaining(folder + " cannot be read");
  }

  @Test
  void aFileFromWindowsWithPastedValuesIsRead() throws IOException {
    String text =
        String.join(
            "\r\n",
            "id = 'node-2'",
            "nodes = \"3\"",
            "rate = 20.0",
            "port-offset = 40.0",
            "data = v1.0",
            "identity = unix:s");
    Path file = Files.writeString(folder.resolve("node.conf"), text, StandardCharsets.UTF_16);
    NodeOptions options = NodeOptions.parse(List.of("--config", file.toString()));
    assertThat(options.links().addressOf(options.self())).isEqualTo("127.0.0.1:17342");
    assertThat(options.workload()).isEqualTo(WorkloadOptions.share(20, 3));
    assertThat(options.data()).isEqualTo(folder.resolve("v1.0"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "mesh #2"                | mesh #2
          'mesh #2' # the 'second' | mesh #2
          "mesh"# a "comment"      | mesh
          ann's # isn't quoted     | ann's
          """)
  void aCommentStartsOnlyOutsideQuotes(String value, String directory) throws IOException {
    Path file = file("id = node-1\nnodes = 3\nidentity = unix:s\ndata = " + value);

    assertThat(NodeOptions.parse(List.of("--config", file.toString())).data())
        .isEqualTo(folder.resolve(directory));
  }

  private Path file(String content) throws IOException {
    return Files.writeString(folder.resolve("node.conf"), content);
  }

  private static PrintStream print(ByteArrayOutputStream bytes) {
    return new PrintStream(bytes, true, StandardCharsets.UTF_8);
  }
}
