<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.meshspan</groupId>
  <artifactId>meshspan-parent</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Meshspan</name>
  <description>Distributed tracing for decentralised, self-healing systems on the JVM.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <!-- In the order in which a span passes through them. -->
  <modules>
    <module>libraries/bom</module>
    <module>conventions</module>
    <module>conventions/codegen</module>
    <module>conventions/maven-plugin</module>
    <module>libraries/append-log</module>
    <module>libraries/diagram</module>
    <module>libraries/linearizability</module>
    <module>libraries/api</module>
    <module>libraries/testing</module>
    <module>libraries/kotlin</module>
    <module>libraries/sdk</module>
    <module>libraries/spring-boot-starter</module>
    <module>libraries/spring-boot-starter/boot3</module>
    <module>agent/hooks</module>
    <module>systems</module>
    <module>agent/packager</module>
    <module>agent</module>
    <module>agent/testing</module>
    <module>server/model</module>
    <module>server/store</module>
    <module>server/store-clickhouse</module>
    <module>server/query</module>
    <module>server/diagnosis</module>
    <module>server/ui</module>
    <module>server/backend</module>
    <module>demo/mesh</module>
    <module>cli/common</module>
    <module>demo/launcher</module>
    <module>demo/load</module>
    <module>cli</module>
    <module>examples/spring-service/boot3</module>
    <module>examples/spring-service</module>
    <module>bench/service</module>
    <module>bench</module>
    <module>integration-tests/agent</module>
    <module>integration-tests/cli</module>
    <module>integration-tests/docs</module>
    <module>integration-tests/redeploy</module>
    <module>integration-tests/ui</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Most tests are over before optimised code would pay. Tests of the packaged jars verify the bytecode. -->
    <test.jvm>-XX:+UnlockDiagnosticVMOptions -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m -XX:-BytecodeVerificationRemote ${test.pages}</test.jvm>
    <test.pages/>
    <!-- Each JVM has to warm up, so only modules with many tests have more than one. -->
    <test.forks>1</test.forks>
    <test.forksWithSlow>${test.forks}</test.forksWithSlow>
    <test.forkCount>${test.forks}</test.forkCount>
    <!-- Tags of tests: see CONTRIBUTING.md. -->
    <test.soak>false</test.soak>
    <reference.update>false</reference.update>
    <test.groups/>
    <test.parts>process,cluster,browser,clickhouse,release</test.parts>
    <test.excludedGroups>slow,soak,${test.parts}</test.excludedGroups>
    <!-- A module whose tests all have a tag sets maven.test.skip to this, and so saves their compilation and a JVM. -->
    <test.untaggedOnly>true</test.untaggedOnly>
    <!-- The JIT's highest tier, in a module whose slow tests gain from tier 4. -->
    <test.compilerTier>1</test.compilerTier>
    <!-- The static checks are in the profile "full". -->
    <surefire.excludeJUnit5Engines>archunit</surefire.excludeJUnit5Engines>
    <spotless.phase>none</spotless.phase>
    <!-- Makes every jar reproducible: entries carry this time, not the clock's. -->
    <project.build.outputTimestamp>2026-11-23T00:00:00Z</project.build.outputTimestamp>

    <mcp.version>2.2.0</mcp.version>
    <nimbus.version>10.10</nimbus.version>
    <reactor.version>3.9.0</reactor.version>
    <axe.version>4.11.1</axe.version>
    <re2j.version>1.8</re2j.version>
    <thrift.version>0.23.0</thrift.version>
    <jaeger-client.version>1.8.1</jaeger-client.version>
    <kafka-demo.version>4.3.1</kafka-demo.version>
    <aircompressor.version>2.0.3</aircompressor.version>
    <armeria.version>1.40.0</armeria.version>
    <archunit.version>1.5.0</archunit.version>
    <assertj.version>3.27.7</assertj.version>
    <auto-service.version>1.1.1</auto-service.version>
    <awaitility.version>4.3.0</awaitility.version>
    <bouncycastle.version>1.82</bouncycastle.version>
    <!-- 2.42.0 is the last Error Prone that runs on JDK 17, our baseline. -->
    <errorprone.version>2.42.0</errorprone.version>
    <!-- 1.28.0 is the last google-java-format that runs on JDK 17. -->
    <google-java-format.version>1.28.0</google-java-format.version>
    <grpc.version>1.85.1</grpc.version>
    <jackson.version>2.23.0</jackson.version>
    <java-spiffe.version>0.8.17</java-spiffe.version>
    <jgrapht.version>1.5.3</jgrapht.version>
    <jna.version>5.17.0</jna.version>
    <jmh.version>1.37</jmh.version>
    <jqwik.version>1.9.3</jqwik.version>
    <junit.version>5.14.4</junit.version>
    <guava.version>33.7.2-jre</guava.version>
    <kotlin.version>2.4.21</kotlin.version>
    <kotlin-coroutines.version>1.10.2</kotlin-coroutines.version>
    <!-- The oldest Maven that runs our plugin. -->
    <maven-api.version>3.8.6</maven-api.version>
    <maven-plugin-tools.version>3.15.2</maven-plugin-tools.version>
    <lit.version>3.3.2</lit.version>
    <lit-element.version>4.2.2</lit-element.version>
    <lit-html.version>3.3.2</lit-html.version>
    <lit-reactive-element.version>2.1.2</lit-reactive-element.version>
    <log4j.version>2.24.3</log4j.version>
    <logback.version>1.5.38</logback.version>
    <!-- The one that opentelemetry-exporter-sender-okhttp brings. -->
    <okhttp.version>5.5.1</okhttp.version>
    <opentelemetry.version>1.68.0</opentelemetry.version>
    <opentelemetry-instrumentation.version>2.34.0-alpha</opentelemetry-instrumentation.version>
    <opentelemetry-proto.version>1.11.0-alpha</opentelemetry-proto.version>
    <opentelemetry-semconv.version>1.45.0-alpha</opentelemetry-semconv.version>
    <pekko.version>1.7.0</pekko.version>
    <spotbugs.version>4.10.5</spotbugs.version>
    <asm.version>9.10.1</asm.version>
    <byte-buddy.version>1.18.15</byte-buddy.version>
    <prometheus-metrics.version>1.10.0</prometheus-metrics.version>
    <protobuf.version>4.35.1</protobuf.version>
    <parquet-floor.version>2.3</parquet-floor.version>
    <picocli.version>4.7.7</picocli.version>
    <ratis.version>3.3.0</ratis.version>
    <selenium.version>4.52.0</selenium.version>
    <slf4j.version>2.0.20</slf4j.version>
    <snakeyaml-engine.version>3.2</snakeyaml-engine.version>
    <web3j.version>4.12.3</web3j.version>
    <zookeeper.version>3.9.7</zookeeper.version>
    <cassandra-driver.version>4.19.3</cassandra-driver.version>
    <javac.onWarnings>-Werror</javac.onWarnings>
    <!-- true in modules whose classes are internal: no library that others build on. -->
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- our own -->
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-conventions</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-codegen</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-maven-plugin</artifactId><version>${project.version}</version><type>pom</type></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-diagram</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-linearizability</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-log</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-log</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-testing</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-sdk</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-ratis</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-kafka</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-zookeeper</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-fixture</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-kafka-watcher</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-kafka-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-zookeeper-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-cassandra-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-pekko</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-java-spiffe</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-model</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-agent-extension</artifactId><version>${project.version}</version><classifier>classes</classifier></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-agent-testing</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-query</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-diagnosis</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-diagnosis</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-store</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-store</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-store-clickhouse</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-store-clickhouse</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-ui</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-backend</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-backend</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-cli</artifactId><version>${project.version}</version><type>test-jar</type></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-cli-common</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-demo-launcher</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-demo-load</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-mesh</artifactId><version>${project.version}</version></dependency>
      <!-- OpenTelemetry first: its BOM decides the version of everything of its own -->
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-bom</artifactId><version>${opentelemetry.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-declarative-config</artifactId><version>${opentelemetry.version}-alpha</version></dependency>
      <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><version>${opentelemetry-proto.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-instrumentation-jvm</artifactId><version>${prometheus-metrics.version}</version></dependency>
      <dependency><groupId>io.prometheus</groupId><artifactId>prometheus-metrics-exposition-textformats</artifactId><version>${prometheus-metrics.version}</version></dependency>
      <!-- tests -->
      <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-prometheus</artifactId><version>${opentelemetry.version}-alpha</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId><version>${grpc.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>net.jqwik</groupId><artifactId>jqwik-api</artifactId><version>${jqwik.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-edge-driver</artifactId><version>${selenium.version}</version></dependency>
      <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-support</artifactId><version>${selenium.version}</version></dependency>
      <!-- only so that javac can read Selenium's class files without a warning -->
      <dependency><groupId>com.google.auto.service</groupId><artifactId>auto-service-annotations</artifactId><version>${auto-service.version}</version></dependency>
      <!-- build and run time -->
      <!-- only so that javac can read Armeria's class files without a warning -->
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>${errorprone.version}</version></dependency>
      <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><version>${snakeyaml-engine.version}</version></dependency>
      <dependency>
        <groupId>io.opentelemetry.semconv</groupId><artifactId>opentelemetry-semconv-incubating</artifactId><version>${opentelemetry-semconv.version}</version>
        <classifier>sources</classifier>
        <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>com.fasterxml.jackson</groupId><artifactId>jackson-bom</artifactId><version>${jackson.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><version>${nimbus.version}</version></dependency>
      <dependency><groupId>io.airlift</groupId><artifactId>aircompressor</artifactId><version>${aircompressor.version}</version></dependency>
      <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-core</artifactId><version>${mcp.version}</version></dependency>
      <dependency><groupId>io.modelcontextprotocol.sdk</groupId><artifactId>mcp-json-jackson2</artifactId><version>${mcp.version}</version></dependency>
      <dependency><groupId>com.deque.html.axe-core</groupId><artifactId>selenium</artifactId><version>${axe.version}</version></dependency>
      <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId><version>${re2j.version}</version></dependency>
      <dependency>
        <groupId>org.apache.thrift</groupId><artifactId>libthrift</artifactId><version>${thrift.version}</version>
        <exclusions>
          <!-- its HTTP transports, which nothing here uses -->
          <exclusion><groupId>org.apache.httpcomponents.client5</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.apache.httpcomponents.core5</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>jakarta.servlet</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>jakarta.annotation</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>org.apache.commons</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>blue.strategic.parquet</groupId><artifactId>parquet-floor</artifactId><version>${parquet-floor.version}</version>
        <exclusions>
          <!-- compression by native code; what is written is compressed by the JDK -->
          <exclusion><groupId>org.xerial.snappy</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>com.github.luben</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>io.airlift</groupId><artifactId>*</artifactId></exclusion>
          <exclusion><groupId>javax.annotation</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>io.jaegertracing</groupId><artifactId>jaeger-thrift</artifactId><version>${jaeger-client.version}</version>
      </dependency>
      <dependency>
        <groupId>com.linecorp.armeria</groupId><artifactId>armeria</artifactId><version>${armeria.version}</version>
        <!-- native code for TLS, other event loops, proxies and Brotli: loopback HTTP on NIO needs none of it -->
        <exclusions>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-tcnative-boringssl-static</artifactId></exclusion>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-kqueue</artifactId></exclusion>
          <exclusion><groupId>io.netty</groupId><artifactId>netty-resolver-dns-native-macos</artifactId></exclusion>
          <exclusion><groupId>com.aayushatharva.brotli4j</groupId><artifactId>brotli4j</artifactId></exclusion>
        </exclusions>
      </dependency>
      <!-- the page: WebJars ask for ranges of each other, so each is named here and nothing is resolved over the network -->
      <dependency><groupId>org.webjars.npm</groupId><artifactId>lit</artifactId><version>${lit.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>lit-html</artifactId><version>${lit-html.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>lit-element</artifactId><version>${lit-element.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>org.webjars.npm</groupId><artifactId>lit__reactive-element</artifactId><version>${lit-reactive-element.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>${logback.version}</version></dependency>
      <dependency><groupId>org.jgrapht</groupId><artifactId>jgrapht-core</artifactId><version>${jgrapht.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-trace-otel</artifactId><version>${ratis.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-cluster-typed_2.13</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-slf4j_2.13</artifactId><version>${pekko.version}</version></dependency>
      <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-serialization-jackson_2.13</artifactId><version>${pekko.version}</version></dependency>
      <dependency>
        <groupId>org.apache.pekko</groupId><artifactId>pekko-distributed-data_2.13</artifactId><version>${pekko.version}</version>
        <!-- durable keys only; nobody here uses them -->
        <exclusions><exclusion><groupId>org.lmdbjava</groupId><artifactId>lmdbjava</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>io.spiffe</groupId><artifactId>java-spiffe-core</artifactId><version>${java-spiffe.version}</version></dependency>
      <dependency><groupId>io.spiffe</groupId><artifactId>java-spiffe-provider</artifactId><version>${java-spiffe.version}</version></dependency>
      <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId><version>${jna.version}</version></dependency>
      <dependency><groupId>org.web3j</groupId><artifactId>abi</artifactId><version>${web3j.version}</version></dependency>
      <dependency>
        <groupId>org.web3j</groupId><artifactId>crypto</artifactId><version>${web3j.version}</version>
        <!-- blob transactions only (EIP-4844); nobody here makes them -->
        <exclusions>
          <exclusion><groupId>io.consensys.protocols</groupId><artifactId>jc-kzg-4844</artifactId></exclusion>
          <exclusion><groupId>io.tmio</groupId><artifactId>*</artifactId></exclusion>
        </exclusions>
      </dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId><version>${bouncycastle.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId><version>${jmh.version}</version></dependency>
      <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Every module is tested the same way. -->
  <dependencies>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><artifactId>maven-assembly-plugin</artifactId><version>3.8.0</version></plugin>
        <plugin><artifactId>maven-source-plugin</artifactId><version>3.4.0</version></plugin>
        <plugin><artifactId>maven-javadoc-plugin</artifactId><version>3.12.0</version></plugin>
        <plugin><groupId>org.cyclonedx</groupId><artifactId>cyclonedx-maven-plugin</artifactId><version>2.9.3</version></plugin>
        <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.6.4</version></plugin>
        <!-- 3.2.0 warns of every property when it exports one. -->
        <plugin><artifactId>maven-antrun-plugin</artifactId><version>3.1.0</version></plugin>
        <plugin><groupId>org.codehaus.mojo</groupId><artifactId>build-helper-maven-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin><groupId>org.xolstice.maven.plugins</groupId><artifactId>protobuf-maven-plugin</artifactId><version>0.6.1</version></plugin>
        <plugin><artifactId>maven-shade-plugin</artifactId><version>3.6.2</version></plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.15.0</version>
          <configuration>
            <release>${maven.compiler.release}</release>
            <parameters>true</parameters>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial,-options</arg>
              <arg>${javac.onWarnings}</arg>
              <arg>-XDcompilePolicy=simple</arg>
              <arg>--should-stop=ifError=FLOW</arg>
            </compilerArgs>
            <proc>none</proc>
          </configuration>
          <dependencies>
            <!-- The last one that Maven 3.8 can load. -->
            <dependency><groupId>org.codehaus.plexus</groupId><artifactId>plexus-compiler-javac-errorprone</artifactId><version>2.15.0</version></dependency>
            <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></dependency>
          </dependencies>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.6</version>
          <configuration>
            <argLine>${test.jvm}</argLine>
            <groups>${test.groups}</groups>
            <excludedGroups>${test.excludedGroups}</excludedGroups>
            <forkCount>${test.forkCount}</forkCount>
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <systemPropertyVariables>
              <test.soak>${test.soak}</test.soak>
              <reference.update>${reference.update}</reference.update>
              <!-- A backend that closes waits a second for connections that clients keep; Java's would keep theirs. -->
              <jdk.httpclient.keepalive.timeout>0</jdk.httpclient.keepalive.timeout>
              <!-- Java 25 would end those of HTTP/2 by it too, between two requests. Java 17 keeps them. -->
              <jdk.httpclient.keepalive.timeout.h2>30</jdk.httpclient.keepalive.timeout.h2>
            </systemPropertyVariables>
            <environmentVariables>
              <!-- On a busy machine a pause would add a span to those that a test counts. Child processes inherit this. -->
              <MESHSPAN_PAUSE_THRESHOLD>0</MESHSPAN_PAUSE_THRESHOLD>
              <!-- Likewise, any span may be slow there, and get more events. -->
              <MESHSPAN_SLOW_SPAN_THRESHOLD>0</MESHSPAN_SLOW_SPAN_THRESHOLD>
              <!-- A backend's default data directory is not in the user's home. -->
              <XDG_DATA_HOME>${project.build.directory}/data-home</XDG_DATA_HOME>
              <!-- The start and the stop would be two more spans. -->
              <MESHSPAN_NODE_LIFECYCLE>off</MESHSPAN_NODE_LIFECYCLE>
            </environmentVariables>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.6</version>
          <configuration>
            <argLine>${test.jvm}</argLine>
            <groups>${test.groups}</groups>
            <excludedGroups>${test.excludedGroups}</excludedGroups>
            <forkCount>${test.forkCount}</forkCount>
            <trimStackTrace>false</trimStackTrace>
            <redirectTestOutputToFile>true</redirectTestOutputToFile>
            <systemPropertyVariables>
              <test.soak>${test.soak}</test.soak>
              <!-- A backend that closes waits a second for connections that clients keep; Java's would keep theirs. -->
              <jdk.httpclient.keepalive.timeout>0</jdk.httpclient.keepalive.timeout>
              <!-- Java 25 would end those of HTTP/2 by it too, between two requests. Java 17 keeps them. -->
              <jdk.httpclient.keepalive.timeout.h2>30</jdk.httpclient.keepalive.timeout.h2>
            </systemPropertyVariables>
            <environmentVariables>
              <!-- On a busy machine a pause would add a span to those that a test counts. Child processes inherit this. -->
              <MESHSPAN_PAUSE_THRESHOLD>0</MESHSPAN_PAUSE_THRESHOLD>
              <!-- A backend's default data directory is not in the user's home. -->
              <XDG_DATA_HOME>${project.build.directory}/data-home</XDG_DATA_HOME>
            </environmentVariables>
          </configuration>
          <executions>
            <execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.0</version>
          <!-- With -Dmaven.test.skip a test jar is empty, but Maven must still resolve it. -->
          <configuration><skip>false</skip></configuration>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>3.11.0</version>
          <configuration>
            <java>
              <includes><include>src/main/java/**/*.java</include><include>src/test/java/**/*.java</include><include>src/it/**/*.java</include><include>examples/paxos/src/**/*.java</include></includes>
              <googleJavaFormat><version>${google-java-format.version}</version></googleJavaFormat>
            </java>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>3.6.3</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <executions>
          <execution>
            <id>toolchain</id>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion><version>[17,)</version><message>Meshspan builds with JDK 17 or newer: point JAVA_HOME at one.</message></requireJavaVersion>
                <requireMavenVersion><version>[3.8.6,)</version><message>Use ./mvnw, which brings a Maven that is new enough.</message></requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>format</id>
            <phase>${spotless.phase}</phase>
            <goals><goal>${spotless.goal}</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Adds Error Prone, the formatter, the architecture tests and the slow tests. -->
      <id>full</id>
      <properties>
        <test.excludedGroups>soak,${test.parts}</test.excludedGroups>
        <test.forkCount>${test.forksWithSlow}</test.forkCount>
        <test.untaggedOnly>false</test.untaggedOnly>
        <test.compilerTier>4</test.compilerTier>
        <surefire.excludeJUnit5Engines/>
        <spotless.phase>process-sources</spotless.phase>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <!-- Loads Error Prone once, into Maven's JVM (see .mvn/jvm.config). As a plugin of javac it would be loaded and
                     warmed up again for each compilation. -->
                <compilerId>javac-with-errorprone</compilerId>
                <compilerArgs combine.children="append">
                  <arg>-XepDisableWarningsInGeneratedCode</arg>
                  <arg>-XepExcludedPaths:.*/target/generated-.*</arg>
                </compilerArgs>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <artifactId>maven-clean-plugin</artifactId>
            <executions>
              <execution>
                <!-- Maven does not compile unchanged code again, so Error Prone would miss what another build has compiled. -->
                <id>unchecked-classes</id>
                <phase>initialize</phase>
                <goals><goal>clean</goal></goals>
                <configuration>
                  <excludeDefaultDirectories>true</excludeDefaultDirectories>
                  <filesets>
                    <fileset><directory>${project.build.outputDirectory}</directory></fileset>
                    <fileset><directory>${project.build.testOutputDirectory}</directory></fileset>
                  </filesets>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Adds only the slow tests and the architecture tests. -Dtest=NAME does so too. -->
      <id>slow</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <test.excludedGroups>soak,${test.parts}</test.excludedGroups>
        <test.forkCount>${test.forksWithSlow}</test.forkCount>
        <test.untaggedOnly>false</test.untaggedOnly>
        <test.compilerTier>4</test.compilerTier>
        <surefire.excludeJUnit5Engines/>
      </properties>
    </profile>
    <profile>
      <!-- Compiles without warnings: for the launcher's builds, and while you write. -->
      <id>quick</id>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerId>javac</compilerId>
                <compilerArgs combine.self="override"><arg>-Xlint:-options</arg></compilerArgs>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
    <profile>
      <!-- Only the tests that start processes, clusters, a browser or ClickHouse. -Dpart=browser chooses some. -->
      <id>integration</id>
      <properties>
        <part>${test.parts}</part>
        <test.forkCount>1</test.forkCount>
        <test.untaggedOnly>false</test.untaggedOnly>
        <test.compilerTier>4</test.compilerTier>
        <test.groups>${part}</test.groups>
        <test.excludedGroups>soak</test.excludedGroups>
      </properties>
    </profile>
    <profile>
      <!-- Writes the generated pages of the manual again, by the tests that compare them. -->
      <id>reference</id>
      <properties>
        <test.groups>reference</test.groups>
        <reference.update>true</reference.update>
      </properties>
    </profile>
    <profile>
      <!-- Only the long tests, and randomized tests with all their rounds. -->
      <id>soak</id>
      <properties>
        <test.soak>true</test.soak>
        <test.forkCount>1</test.forkCount>
        <test.untaggedOnly>false</test.untaggedOnly>
        <test.compilerTier>4</test.compilerTier>
        <test.groups>soak,rounds</test.groups>
        <test.excludedGroups/>
      </properties>
    </profile>
    <profile>
      <!-- What is published: archives of the command in cli/archives/target, and each library with its sources, Javadoc and bill of materials. -->
      <id>release</id>
      <modules><module>cli/archives</module></modules>
      <properties>
        <maven.source.skip>${maven.deploy.skip}</maven.source.skip>
        <maven.javadoc.skip>${maven.deploy.skip}</maven.javadoc.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <executions>
              <execution>
                <id>sources</id>
                <goals><goal>jar-no-fork</goal></goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals><goal>jar</goal></goals>
                <configuration>
                  <doclint>all,-missing</doclint>
                  <failOnWarnings>true</failOnWarnings>
                  <additionalJOptions>
                    <option>-J-XX:TieredStopAtLevel=1</option>
                  </additionalJOptions>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>bill-of-materials</id>
                <phase>package</phase>
                <goals><goal>makeBom</goal></goals>
                <configuration>
                  <outputFormat>json</outputFormat>
                  <includeBomSerialNumber>false</includeBomSerialNumber>
                  <includeTestScope>false</includeTestScope>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- The last lines of a build say which tests were skipped and why. -->
      <id>skipped-tests</id>
      <activation><property><name>!skipTests</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>skipped-tests</id>
                <inherited>false</inherited>
                <phase>initialize</phase>
                <goals><goal>run</goal></goals>
                <configuration>
                  <target>
                    <property name="sources" location="${maven.multiModuleProjectDirectory}/.mvn/summary"/>
                    <property name="classes" location="${maven.multiModuleProjectDirectory}/target/summary"/>
                    <mkdir dir="${classes}"/>
                    <javac srcdir="${sources}" destdir="${classes}" release="${maven.compiler.release}" includeantruntime="false" encoding="UTF-8"/>
                    <taskdef name="skipped-tests" classname="SkippedTests" classpath="${classes}"/>
                    <skipped-tests/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Warnings fail the build on JDK 17 only. -->
      <id>newer-java</id>
      <activation><jdk>[18,)</jdk></activation>
      <properties><javac.onWarnings>-Xlint:-classfile</javac.onWarnings></properties>
    </profile>
    <!-- The formatter that runs on JDK 17 does not run on these; the baseline's build holds the format. -->
    <profile>
      <id>formatter-needs-the-baseline</id>
      <activation><jdk>[22,)</jdk></activation>
      <properties>
        <spotless.apply.skip>true</spotless.apply.skip>
        <spotless.check.skip>true</spotless.check.skip>
      </properties>
    </profile>
    <!-- A person's build formats; CI only checks. -->
    <profile>
      <id>apply-format</id>
      <activation><property><name>!env.CI</name></property></activation>
      <properties><spotless.goal>apply</spotless.goal></properties>
    </profile>
    <profile>
      <id>check-format</id>
      <activation><property><name>env.CI</name></property></activation>
      <properties><spotless.goal>check</spotless.goal></properties>
    </profile>
  </profiles>
</project>
