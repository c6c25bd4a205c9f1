package io.meshspan.mesh.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.meshspan.log.fuzz.FuzzTarget;
import io.meshspan.log.fuzz.Mutator;
import io.meshspan.mesh.process.ConfigFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

final class NodeConfigFuzzTest extends FuzzTarget {
  private static final List<String> REQUIRED =
      List.of("id=node-1", "nodes=3", "data=d", "identity=unix:s");

  private final CommandLine command = new CommandLine(new NodeOptions());
  private Path file;

  NodeConfigFuzzTest() {
    super(Mutator.Syntax.TEXT, ParameterException.class);
  }

  @Override
  protected boolean parse(byte[] input) throws Exception {
    String text = new String(input, UTF_8);
    ConfigFile config = new ConfigFile(file, text, command.getCommandSpec());
    command.getCommandSpec().options().forEach(config::defaultValue);
    // Converting and checking the values takes a file, and a hundred times as long.
    if (input.length < 200 && Arrays.hashCode(input) % 128 == 0) {
      String rest =
          REQUIRED.stream()
              .filter(line -> !text.contains(line.substring(0, 3)))
              .collect(Collectors.joining("\n", "\n", ""));
      Files.writeString(file, text + rest);
      try {
        NodeOptions.parse(List.of("--config", file.toString()));
      } catch (IllegalArgumentException e) {
        throw new ParameterException(command, e.getMessage(), e);
      }
    }
    return true;
  }

  @Override
  protected List<byte[]> seeds() throws Exception {
    return texts(
        "id=node-1 # me\r\nnodes=5.0",
        "data=\"a/b\"\nidentity=unix:s",
        "rate = 5\nebpf = 'off'",
        "otlp=http://a:1\ndomain=a.b",
        "port-offset=10");
  }

  @Override
  protected String dictionary() {
    return """
        config tcp://[::1]:1 ${a} ${a:-b} ${ $$ .. _NULL_ %s
        """;
  }

  @Override
  protected Map<String, IntFunction<byte[]>> shapes() {
    return Map.of(
        "many comments",
        repeated("", "# @\n", 30, "nodes=3"),
        "long value",
        repeated("data='", "a/ ", 100, "'"),
        "long unknown name",
        repeated("", "x", 100, "=1"));
  }

  @BeforeEach
  void chooseFile(@TempDir Path directory) {
    file = directory.resolve("node.conf");
  }

  @Test
  void anInvalidPathIsReportedWithItsLine() {
    ConfigFile config = new ConfigFile(file, "\ndata = a\0b", command.getCommandSpec());

    assertThatThrownBy(() -> config.defaultValue(command.getCommandSpec().findOption("--data")))
        .hasMessageStartingWith(file + ":2: the path has a character");
  }

  @ParameterizedTest
  @ValueSource(strings = {"identity", "otlp", "nodes"})
  void theOptionParsersWordForNullIsNoValue(String name) {
    assertThatThrownBy(() -> new ConfigFile(file, name + " = _NULL_", command.getCommandSpec()))
        .hasMessage(file + ":1: " + name + " has no value");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a${", "${b}", "c$$"})
  void aDollarSignIsNoVariable(String name) throws IOException {
    Files.writeString(file, String.join("\n", REQUIRED).replace("data=d", "data=" + name));

    assertThat(NodeOptions.parse(List.of("--config", file.toString())).data()).hasFileName(name);
  }
}
