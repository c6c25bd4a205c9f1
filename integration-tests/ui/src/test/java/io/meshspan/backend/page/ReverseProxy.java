package io.meshspan.backend.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A real proxy on loopback, configured as the manual says. */
record ReverseProxy(Process process, int port) implements AutoCloseable {
  private static final Path REPOSITORY = Path.of("../..");

  /** Takes more directives for the location. */
  static ReverseProxy nginx(Path folder, String upstream, String directives) throws IOException {
    int port = freePort();
    String location =
        Files.readString(REPOSITORY.resolve("docs/operate/access.md"))
            .replaceFirst("(?s).*```nginx(.*?)```.*", "$1")
            .replace("http://127.0.0.1:16686;", upstream + ";" + directives);
    Path file =
        Files.writeString(
            folder.resolve("nginx.conf"),
            """
        daemon off; master_process off; pid nginx.pid; events {}
        http {
          access_log off;
          client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
          server { listen 127.0.0.1:%d; %s }
        }
        """
                .formatted(port, location));
    return start(
        folder,
        port,
        List.of("nginx", "-e", "stderr", "-p", folder.toString(), "-c", file.toString()));
  }

  static ReverseProxy oauth2Proxy(Path folder, String upstream, String issuer) throws IOException {
    int port = freePort();
    String manifest =
        Files.readString(REPOSITORY.resolve("deploy/helm/team/oauth2-proxy.yaml"))
            .replace("0.0.0.0:4180", "127.0.0.1:" + port)
            .replace("http://meshspan:16686", upstream)
            .replace("https://login.example.com/realms/staff", issuer)
            .replace("https://ops.example.com", "http://127.0.0.1:" + port);
    List<String> command =
        new ArrayList<>(
            List.of(
                "oauth2-proxy",
                "--client-secret=test",
                "--cookie-secret=" + "t".repeat(32),
                "--cookie-secure=false"));
    Pattern.compile("- (--[^#\\n]*[^#\\s])")
        .matcher(manifest)
        .results()
        .forEach(each -> command.add(each.group(1)));
    return start(folder, port, command);
  }

  private static ReverseProxy start(Path folder, int port, List<String> command)
      throws IOException {
    String program = command.get(0);
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(each -> new File(each, program).canExecute()),
        "put " + program + " on the PATH");
    Path log = folder.resolve(program + ".log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    await().atMost(Duration.ofMinutes(1)).until(() -> !process.isAlive() || isOpen(port));
    assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
    return new ReverseProxy(process, port);
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static boolean isOpen(int port) {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  String url(String path) {
    return "http://127.0.0.1:" + port + "/tracing" + path;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
