package io.meshspan.deploy;

import static io.meshspan.deploy.Manifests.texts;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.meshspan.agent.fixture.ApiServer;
import io.meshspan.cli.MeshspanProcess;
import io.meshspan.deploy.Manifests.Start;
import io.meshspan.fixture.Ports;
import java.io.File;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Installs the Helm chart on an API server without a kubelet, and runs its containers as processes.
 */
@Tag("process")
final class HelmChartIT {
  private static final Path CHART = Manifests.DEPLOY.resolve("helm/meshspan");
  private static final String CORE = "/api/v1/namespaces/tracing/";
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/tracing/deployments";
  private static final String MONITORS =
      "/apis/monitoring.coreos.com/v1/namespaces/tracing/servicemonitors";

  private final Ports ports = Ports.free();
  private static final int OFFSET = MeshspanProcess.freePortOffset();
  private final String closedPort = Ports.HOST + ":" + ports.of("closed", 0);
  private ApiServer server;
  @TempDir Path folder;

  @BeforeEach
  void requireHelm() {
    server = new ApiServer(folder, ports::of);
    for (String tool : List.of("helm", "kubectl")) {
      assumeTrue(
          Stream.of(System.getenv("PATH").split(File.pathSeparator))
              .anyMatch(each -> new File(each, tool).canExecute()),
          "put helm and kubectl on the PATH, such as conda-forge's kubernetes-helm and kubernetes-client");
    }
  }

  @AfterEach
  void stopServer() {
    server.close();
  }

  @Test
  void installsUpgradesAndUninstallsInARestrictedNamespace() throws Exception {
    startServer();
    helm(0, "lint", "--strict", ".");
    assertThat(helm(0, "install", "meshspan", "."))
        .contains(
            "port-forward service/meshspan 16686",
            "get secret meshspan-token",
            "get secret meshspan-send-token",
            "cannot be pulled");
    assertBackendIsThatOfTheManifests();
    Map<String, String> tokens = generatedTokens();
    assertThat(tokens.values()).doesNotHaveDuplicates().allMatch(each -> each.matches("\\w{43}"));

    helm(
        0,
        "upgrade",
        "meshspan",
        ".",
        "--values=" + valuesOfReadme(),
        "--set-file=families.paxos=../../../examples/paxos/families/paxos.yaml");
    assertThat(get(DEPLOYMENTS).path("items")).hasSize(3);
    assertThat(get(DEPLOYMENTS).findValues("matchLabels"))
        .containsOnlyOnce(get(CORE + "services/meshspan").at("/spec/selector"));
    assertThat(admittedPod("meshspan-watcher-orders").findValuesAsText("secretName"))
        .containsExactlyInAnyOrder("orders-client", "meshspan-send-token");
    assertThat(texts(admittedPod("meshspan").at("/containers/0/args")))
        .contains("--families=/etc/meshspan/families");
    assertThat(get(DEPLOYMENTS).findValues("checksum/families")).hasSize(1);
    assertThat(get(DEPLOYMENTS).findValuesAsText("azure.workload.identity/use"))
        .containsExactly("true");
    assertContainersRun();
    assertThat(generatedTokens()).as("after an upgrade").isEqualTo(tokens);

    helm(0, "uninstall", "meshspan");
    for (String kind : List.of(DEPLOYMENTS, MONITORS, CORE + "services", CORE + "configmaps")) {
      assertThat(get(kind).path("items")).as(kind).isEmpty();
    }
    assertThat(get(CORE + "persistentvolumeclaims/meshspan").findValues("deletionTimestamp"))
        .isEmpty();
    helm(0, "install", "meshspan", ".");
    assertThat(generatedTokens()).as("after a new installation").isEqualTo(tokens);
  }

  @Test
  void anOpenInstallationGetsTokensAtAnUpgradeAndAReplacedTokenStays() throws Exception {
    startServer();
    assertThat(helm(0, "install", "meshspan", ".", "--set=insecure=true"))
        .contains("There is no token");
    assertThat(get(CORE + "secrets").findValues("token")).isEmpty();

    helm(0, "upgrade", "meshspan", ".", "--reset-values");
    assertThat(admittedPod("meshspan").toString()).doesNotContain("--insecure");
    assertThat(server.send("DELETE", CORE + "secrets/meshspan-token", "").statusCode())
        .isEqualTo(200);
    create(CORE + "secrets", "metadata: {name: meshspan-token}\nstringData: {token: replaced}");
    Map<String, String> tokens = generatedTokens();

    helm(0, "upgrade", "meshspan", ".");
    helm(0, "rollback", "meshspan", "2");
    assertThat(generatedTokens()).isEqualTo(tokens).containsEntry("meshspan-token", "replaced");
  }

  private Map<String, String> generatedTokens() throws Exception {
    Map<String, String> tokens = new HashMap<>();
    for (String name : List.of("meshspan-token", "meshspan-send-token", "meshspan-read-token")) {
      tokens.put(name, tokenOf(name));
    }
    return tokens;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      persistence.existingClaim=mine | claimName: mine          | kind: PersistentVolumeClaim
      persistence.enabled=false      | --in-memory              | /data
      persistence.enabled=false,extraArgs={--store=clickhouse=http://c:8123} | --token-file | --in-memory
      insecure=true                  | --host=release-name-meshspan.tracing.svc | kind: Secret
      tokens.readSecret=mine         | --read-token-file        | kind: Secret
      service.type=LoadBalancer      | --token-file             | --insecure
      persistence.storageClass=fast  | storageClassName: "fast" | kind: ConfigMap
      persistence.size=5Gi           | --keep-bytes=4096m       | 25Gi
      extraArgs={--keep-bytes=1g}    | --keep-bytes=1g          | --keep-bytes=20480m
      tokens.fullSecret=mine         | secretName: mine         | --insecure
      model.endpoint=http://llm/v1,model.name=m | --model=m     | --model-key-file
      model.endpoint=http://llm,model.name=m,model.keySecret=k | secretName: k | --model-requests
      image.tag=20270101             | meshspan:20270101        | meshspan:1
          podLabels.app\\.kubernetes\\.io/name=x,podLabels.team=a | team: a | name: x
          podSecurityContext.runAsUser=null | runAsNonRoot          | runAsUser
          tokens.sendSecret=s,sso.proxies={10.0.0.7},sso.userHeader=U,sso.readGroups={*},ingress.host=h | --host=h | --insecure
      """)
  void valuesChangeTheManifests(String value, String present, String absent) throws Exception {
    assertThat(helm(0, "template", ".", "--set", value)).contains(present).doesNotContain(absent);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      {persistance: {}}                                | persistance
      {model: {name: m}}                               | endpoint
      {watchers: [{name: a}]}                          | bootstrapServers
      {watchers: [{name: a, bootstrapServers: kafka}]} | bootstrapServers
      {service: {type: LoadBalancer}, insecure: true}  | set insecure to false
      {tokens: {sendSecret: s}}                        | nobody can read
          {ingress: {enabled: true, host: h}, insecure: true} | set insecure to false
          {ingress: {enabled: true}, tokens: {fullSecret: f}} | set ingress.host
          {sso: {issuer: i, keys: k}}                      | audience
          {sso: {proxies: [p], userHeader: u}, insecure: true} | set insecure to false
          {sso: {readGroups: [g]}, tokens: {sendSecret: s}} | either sso.issuer or sso.proxies
          {basePath: tracing}                              | basePath
      {watchers: [&a {name: a, bootstrapServers: "k:1"}, *a]}                   | two watchers
      {watchers: [{name: a, bootstrapServers: "k:1"}], tokens: {readSecret: r}} | set tokens.sendSecret
      """)
  void namesTheMistakeInValues(String values, String message) throws Exception {
    Path file = Files.writeString(folder.resolve("values.yaml"), "# A mistake\n" + values);
    assertThat(helm(1, "template", ".", "--values=" + file)).contains(message);
  }

  @Test
  void theGuideForATeamGivesAnIngressSignOnAWatcherAndAlerts() throws Exception {
    server.start();
    assertThat(runGuide())
        .contains("The web UI is at https://ops.example.com/tracing")
        .doesNotContain("WARNING");

    JsonNode ingress =
        get("/apis/networking.k8s.io/v1/namespaces/tracing/ingresses/meshspan").get("spec");
    assertThat(
            get(CORE + "secrets/" + ingress.at("/tls/0/secretName").asText()).get("type").asText())
        .isEqualTo("kubernetes.io/tls");
    assertThat(ingress.findValuesAsText("path"))
        .containsExactly("/tracing", "/v1/traces", "/v1/logs");
    for (JsonNode service : ingress.findValues("service")) {
      assertThat(get(CORE + "services/" + service.get("name").asText()).findValues("port"))
          .contains(service.at("/port/number"));
    }
    assertThat(get(CORE + "secrets").findValuesAsText("name"))
        .containsAll(get(DEPLOYMENTS).findValuesAsText("secretName"))
        .contains(admittedPod("oauth2-proxy").findValue("secretRef").get("name").asText());
    JsonNode pod = admittedPod("meshspan");
    assertThat(pod.toString())
        .contains(
            "--external-url=https://ops.example.com/tracing",
            "meshspan:1@sha256:00",
            "\"priorityClassName\":\"tracing\"",
            "podAntiAffinity");
    try (MeshspanProcess backend = run(pod, "--port-offset=" + OFFSET)) {
      assertThat(backend.awaitOut("Press Ctrl-C to stop").out())
          .contains("/tracing", "People sign in");
      JsonNode watcherPod = admittedPod("meshspan-watcher-orders");
      assertThat(watcherPod.toString())
          .contains("--exclude-groups=console-consumer-*", "--restart-time=15m");
      try (MeshspanProcess watcher = run(watcherPod)) {
        assertThat(watcher.awaitEnd()).isOne();
        assertThat(watcher.err()).contains(closedPort, "refused");
      }
    }
  }

  /** Runs the guide's commands as they stand, and then sets the values that it does not use. */
  private String runGuide() throws Exception {
    String commands =
        Pattern.compile("(?s)```sh\\R(kubectl.*?)```")
            .matcher(Files.readString(Manifests.DEPLOY.resolveSibling("docs/operate/team.md")))
            .results()
            .map(block -> block.group(1))
            .collect(Collectors.joining());
    String script =
        """
        ln -s "$DEPLOY" deploy
        touch client.properties
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ops.example.com -keyout tls.key -out tls.crt
        %s
        kubectl label namespace tracing pod-security.kubernetes.io/enforce=restricted
        kubectl -n tracing create serviceaccount default
        kubectl create priorityclass tracing
        helm upgrade meshspan deploy/helm/meshspan -n tracing --reuse-values \\
          --set ingress.otlp=true,priorityClassName=tracing,image.digest=sha256:%064d \\
          --set 'affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey=zone'
        """
            .formatted(commands, 0);
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-ec", script)
            .directory(Files.createDirectory(folder.resolve("clone")).toFile())
            .redirectErrorStream(true);
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder
        .environment()
        .putAll(
            Map.of(
                "HOME",
                folder.toString(),
                "KUBECONFIG",
                server.kubeconfig().toString(),
                "DEPLOY",
                Manifests.DEPLOY.toAbsolutePath().toString(),
                "CLIENT_SECRET",
                "secret",
                "WEBHOOK_URL",
                "http://" + closedPort));
    try (MeshspanProcess shell = MeshspanProcess.start(builder)) {
      assertThat(shell.awaitEnd()).as(shell::out).isZero();
      return shell.out();
    }
  }

  /** {@link KubernetesIT} runs the manifests' backend, and tries its tokens. */
  private void assertBackendIsThatOfTheManifests() throws Exception {
    Start manifest =
        Manifests.start(Manifests.container("meshspan"), Map.of("metadata.namespace", "tracing"));
    assertThat(texts(admittedPod("meshspan").at("/containers/0/args")))
        .map(each -> each.replaceFirst("/token$", ""))
        .containsAll(
            manifest.arguments().stream().filter(each -> !each.endsWith("/token")).toList())
        .contains("--token-file=/etc/meshspan/token");
    assertThat(get(CORE + "services/meshspan").findValues("port"))
        .isEqualTo(
            Manifests.object("meshspan", "Service").findValues("port").stream()
                .filter(port -> port.asInt() != 6_831) // UDP carries no token
                .toList());
  }

  private void assertContainersRun() throws Exception {
    JsonNode pod = admittedPod("meshspan");
    try (MeshspanProcess backend = run(pod, "--port-offset=" + OFFSET)) {
      backend.awaitOut("Press Ctrl-C to stop");
      assertThat(pod.findValues("httpGet")).hasSize(3);
      for (JsonNode probe : pod.findValues("httpGet")) {
        assertThat(statusOf(probe, "none")).isEqualTo(200);
      }
      JsonNode scrape = get(MONITORS + "/meshspan").at("/spec/endpoints/0");
      assertThat(statusOf(scrape, "none")).isEqualTo(401);
      assertThat(statusOf(scrape, tokenOf(scrape.at("/authorization/credentials/name").asText())))
          .isEqualTo(200);

      try (MeshspanProcess watcher = run(admittedPod("meshspan-watcher-payments"))) {
        assertThat(watcher.awaitEnd()).isNotZero();
        assertThat(watcher.err()).contains(closedPort, "refused");
      }
    }
  }

  private void startServer() throws Exception {
    server.start();
    create(
        "/api/v1/namespaces",
        "metadata: {name: tracing, labels: {pod-security.kubernetes.io/enforce: restricted}}");
    create(CORE + "serviceaccounts", "metadata: {name: default}");
    create(CORE + "serviceaccounts", "metadata: {name: kafka-reader}");
    create(
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
        """
        metadata: {name: servicemonitors.monitoring.coreos.com}
        spec:
          group: monitoring.coreos.com
          scope: Namespaced
          names: {kind: ServiceMonitor, plural: servicemonitors}
          versions:
            - name: v1
              served: true
              storage: true
              schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
        """);
  }

  private Path valuesOfReadme() throws Exception {
    String values =
        Pattern.compile("(?s)```yaml\\R(.*?)```")
            .matcher(Files.readString(CHART.resolve("README.md")))
            .results()
            .map(block -> block.group(1))
            .collect(Collectors.joining());
    return Files.writeString(
        folder.resolve("values.yaml"),
        values.replaceAll("(bootstrapServers: ).*", "$1" + closedPort));
  }

  /** Submits a Deployment's pod as its controller would: pod security is enforced only on pods. */
  private JsonNode admittedPod(String deployment) throws Exception {
    JsonNode pod = get(DEPLOYMENTS + "/" + deployment).at("/spec/template/spec");
    create(CORE + "pods?dryRun=All", "metadata: {name: pod}\nspec: " + pod);
    return pod;
  }

  /** Runs a pod's container on loopback, with its volumes below a new folder. */
  private MeshspanProcess run(JsonNode pod, String... moreArguments) throws Exception {
    Path root = Files.createTempDirectory(folder, "pod");
    JsonNode container = pod.at("/containers/0");
    for (JsonNode mount : container.path("volumeMounts")) {
      for (JsonNode volume : pod.path("volumes")) {
        if (volume.path("name").equals(mount.path("name"))) {
          fill(Files.createDirectories(Path.of(root + mount.path("mountPath").asText())), volume);
        }
      }
    }
    for (JsonNode variable : container.path("env")) {
      JsonNode ref = variable.at("/valueFrom/secretKeyRef");
      if (!ref.isMissingNode()) {
        JsonNode value =
            get(CORE + "secrets/" + ref.get("name").asText())
                .get("data")
                .get(ref.get("key").asText());
        ((ObjectNode) variable)
            .put("value", new String(value.binaryValue(), UTF_8))
            .remove("valueFrom");
      }
    }
    Start start = Manifests.start(container, Map.of());
    List<String> arguments = new ArrayList<>();
    for (String argument : start.arguments()) {
      arguments.add(
          argument
              .replaceFirst("=(?=/(etc|data|login))", "=" + root)
              .replace("kafka.example.com:9093", closedPort)
              .replace("0.0.0.0", Ports.HOST)
              .replace("meshspan:4318", Ports.HOST + ":" + (4_318 + OFFSET)));
    }
    arguments.addAll(List.of(moreArguments));
    return MeshspanProcess.startIn(
        root.resolve("tmp"), start.environment(), arguments.toArray(String[]::new));
  }

  private void fill(Path mount, JsonNode volume) throws Exception {
    JsonNode secret = volume.path("secret");
    if (secret.has("items")) {
      Path file = mount.resolve(secret.at("/items/0/path").asText());
      Files.writeString(file, tokenOf(secret.path("secretName").asText()));
      assertThat(secret.path("defaultMode").asInt()).isEqualTo(0440);
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--r-----"));
    } else if (volume.has("secret")) {
      Files.writeString(mount.resolve("client.properties"), "security.protocol=PLAINTEXT");
    } else if (volume.has("configMap")) {
      JsonNode map = get(CORE + "configmaps/" + volume.at("/configMap/name").asText());
      for (Map.Entry<String, JsonNode> file : map.path("data").properties()) {
        Files.writeString(mount.resolve(file.getKey()), file.getValue().asText());
      }
      for (Map.Entry<String, JsonNode> file : map.path("binaryData").properties()) {
        Files.write(mount.resolve(file.getKey()), file.getValue().binaryValue());
      }
    } else if (mount.endsWith("login")) {
      new JarOutputStream(Files.newOutputStream(mount.resolve("login.jar")), new Manifest())
          .close();
    }
  }

  private String tokenOf(String secret) throws Exception {
    return new String(get(CORE + "secrets/" + secret).at("/data/token").binaryValue(), UTF_8);
  }

  private int statusOf(JsonNode endpoint, String token) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + (8_888 + OFFSET) + endpoint.path("path").asText());
    HttpRequest request =
        HttpRequest.newBuilder(uri).header("Authorization", "Bearer " + token).build();
    return HttpClient.newHttpClient()
        .send(request, HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  private void create(String path, String yaml) throws Exception {
    HttpResponse<String> response = server.send("POST", path, yaml);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
  }

  private JsonNode get(String path) throws Exception {
    HttpResponse<String> response = server.send("GET", path, "");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return new ObjectMapper().readTree(response.body());
  }

  /** Runs Helm without the user's environment, so that it reaches no other cluster. */
  private String helm(int exitCode, String... arguments) throws InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("helm", "--namespace=tracing", "--kubeconfig=" + server.kubeconfig());
    builder.command().addAll(List.of(arguments));
    builder.directory(CHART.toFile()).redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().put("HOME", folder.toString());
    try (MeshspanProcess helm = MeshspanProcess.start(builder)) {
      assertThat(helm.awaitEnd()).as(helm::out).isEqualTo(exitCode);
      return helm.out();
    }
  }
}
