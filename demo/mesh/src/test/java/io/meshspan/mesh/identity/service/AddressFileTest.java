package io.meshspan.mesh.identity.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.api.FreePorts;
import io.meshspan.api.Meshspan;
import io.meshspan.mesh.identity.NodeIdentity;
import io.meshspan.mesh.identity.service.IdentityOptions.Sockets;
import io.meshspan.mesh.topology.NodeId;
import io.opentelemetry.api.OpenTelemetry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node with a socket's path finds a service that listens on ports. */
final class AddressFileTest {
  private static final NodeId SELF = new NodeId(1);

  @TempDir Path data;

  @ParameterizedTest
  @CsvSource({"my data, UNIX", "identity, TCP"})
  void aSocketsPathLeadsToThePort(String folder, Sockets sockets) throws Exception {
    IdentityOptions options =
        new IdentityOptions(
            3,
            Optional.empty(),
            data.resolve(folder),
            FreePorts.offsetFor(17_401, 17_402, 17_403),
            Duration.ofMinutes(1),
            sockets);
    for (int start = 1; start <= 2; start++) { // the second service finds the files of the first
      try (IdentityService service = IdentityService.start(options);
          NodeIdentity identity =
              NodeIdentity.watch(
                  SELF, "unix:" + options.socketOf(SELF), Meshspan.of(OpenTelemetry.noop()))) {
        assertThat(service.endpoints().get(SELF))
            .startsWith("tcp://127.0.0.1:")
            .isEqualTo(Files.readString(options.socketOf(SELF)));
        identity.awaitFirst(Duration.ofSeconds(30));
        assertThat(identity.recordExpiry()).isPresent();
      }
    }
  }
}
