package io.meshspan.agent.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.meshspan.agent.evidence.profile.Profile;
import io.meshspan.instrumentation.common.hooks.LibraryHooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProgramTest {
  @ParameterizedTest
  @CsvSource({
    "/opt/solr-9.7.0/server/start.jar, '', solr",
    "/srv/order-service-1.2.0-SNAPSHOT.jar, '', order-service",
    "/app/app.jar, '', java",
    "/home/user-a/app.jar, '', java",
    "/Users/user-a/lib/server.jar, '', java",
    "/srv/user-a@example.com/app.jar, '', java",
    "/home/user-a/orders/app.jar, '', orders",
    "com.hazelcast.HazelcastMemberStarter, file:/lib/hazelcast-5.5.0.jar!/a.class, hazelcast",
    "org.apache.hadoop.hbase.master.HMaster, file:/lib/hbase-server-2.6.1.jar!/a.class, hbase",
    "org.apache.catalina.startup.Bootstrap, file:/bin/bootstrap.jar!/a.class, catalina",
    "shop/com.example.orders.Main, '', orders",
    "com.example.PriceListApplication, /classes/a.class, price-list"
  })
  void isNamedByItsJarOrClass(String main, String classFile, String name) {
    assertThat(Program.nameOf(main, classFile, Program.MAX_FOLDERS)).isEqualTo(name);
  }

  @Test
  void withStrictPrivacyNoFolderNamesIt() {
    assertThat(Program.withoutFolders("/tenants/acme/app.jar", List.of()).name()).isEqualTo("java");
    assertThat(Program.withoutFolders("/acme/shop-2.jar", List.of()).name()).isEqualTo("shop");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka.Kafka, true, false",
    "org.apache.zookeeper.server.quorum.QuorumPeerMain, true, false",
    "org.apache.kafka.tools.consumer.ConsoleConsumer, false, true",
    "org.apache.cassandra.tools.NodeTool, false, true",
    "org.apache.zookeeper.ZooKeeperMain, false, true",
    "jdk.jcmd/sun.tools.jstat.Jstat, false, true",
    "org.apache.kafka.connect.cli.ConnectDistributed, false, false"
  })
  void theMainClassTellsServersFromTools(String main, boolean isServer, boolean isTool) {
    List<LibraryHooks> systems =
        ServiceLoader.load(LibraryHooks.class).stream().map(ServiceLoader.Provider::get).toList();

    assertThat(Program.of(main, systems))
        .returns(isServer, Program::isServer)
        .returns(isTool, Program::isTool);
  }

  @Test
  void aJarsPathMayHaveSpaces() {
    assertThat(JvmLaunch.split("/my apps/a.jar one", "/my apps/a.jar"))
        .containsExactly("/my apps/a.jar", "one");
  }

  @Test
  void aProfileNamesItsMainClassAlsoInAModuleOrAJar(@TempDir Path folder) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Main-Class", "a.Main");
    Path jar = folder.resolve("app.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    var shop =
        new Profile(
            "shop", List.of("a.Main"), List.of(), Set.of(), List.of(), List.of(), List.of());

    assertThat(List.of("a.Main", "module/a.Main", jar.toString(), "a.Tool", "absent.jar"))
        .map(main -> Program.of(main, List.of()).namedBy(List.of(shop), main))
        .map(program -> program.map(Program::name).orElse(""))
        .containsExactly("shop", "shop", "shop", "", "");
  }
}
