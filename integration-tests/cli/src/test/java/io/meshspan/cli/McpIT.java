package io.meshspan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.FilePermissions;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
final class McpIT {
  private static final String TOKEN = "0123456789abcdef0123456789abcdef";
  private static final String MESSAGES =
      """
      {"jsonrpc":"2.0","id":1,"method":"initialize","params":{"protocolVersion":"2025-06-18","capabilities":{},"clientInfo":{"name":"test","version":"1"}}}
      {"jsonrpc":"2.0","method":"notifications/initialized"}
      not JSON
      {"jsonrpc":"2.0","id":"zwölf","method":"tools/call","params":{"name":"findings"}}
      """;

  private static List<String> answers(String... arguments) throws Exception {
    try (MeshspanProcess mcp = MeshspanProcess.start(arguments)) {
      try (OutputStream in = mcp.process().getOutputStream()) {
        in.write(MESSAGES.getBytes(StandardCharsets.UTF_8));
      }
      assertThat(mcp.awaitEnd()).isZero();
      return mcp.out().lines().toList();
    }
  }

  @Test
  void eachRequestGetsOneLineAndOnlyTheTokenOpensTheBackend(@TempDir Path folder) throws Exception {
    Path token = Files.writeString(folder.resolve("token"), TOKEN);
    FilePermissions.set(token, "rw-------");
    int offset = MeshspanProcess.freePortOffset();
    String endpoint = "http://127.0.0.1:" + (16_686 + offset);
    try (MeshspanProcess up =
        MeshspanProcess.start(
            "up", "--port-offset", "" + offset, "--token-file", token.toString())) {
      up.awaitOut("" + (16_686 + offset));

      assertThat(answers("mcp", "--endpoint", endpoint, "--token-file", token.toString()))
          .satisfiesExactlyInAnyOrder(
              line ->
                  assertThat(line)
                      .contains("\"protocolVersion\":\"2025-06-18\"", "\"name\":\"meshspan\""),
              line -> assertThat(line).contains("-32700"),
              line -> assertThat(line).contains("\"id\":\"zwölf\"", "newest first: 0"));
      assertThat(answers("mcp", "--endpoint", endpoint))
          .hasSize(3)
          .filteredOn(line -> line.contains("zwölf"))
          .singleElement()
          .asString()
          .contains("\"error\"", "--token-file")
          .doesNotContain("Incidents");
    }
  }
}
