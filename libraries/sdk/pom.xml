<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.meshspan</groupId>
    <artifactId>meshspan-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>meshspan-sdk</artifactId>
  <description>One line to start the OpenTelemetry SDK with the Meshspan pipeline.</description>

  <properties>
    <test.forks>2</test.forks>
    <test.forksWithSlow>3</test.forksWithSlow>
    <!-- what Spring Boot 3.5 manages: the typed API works with it -->
    <opentelemetry.oldest>1.49.0</opentelemetry.oldest>
  </properties>

  <dependencies>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-log</artifactId></dependency>
    <!-- named here, so that Maven takes them from meshspan-sdk and not from a library further down in a pom -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-context</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-common</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-autoconfigure</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-jaeger-remote-sampler</artifactId></dependency>
    <!-- what the exporter sends with, and brings: compiled against, not added to -->
    <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId><version>${okhttp.version}</version><scope>provided</scope></dependency>
    <!-- applications that use OTEL_CONFIG_FILE add it -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-declarative-config</artifactId><optional>true</optional></dependency>
    <!-- the typed spans' tests, which hold over every engine, and what calls every span of the registry -->
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-log</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- Armeria's classes carry them, and the compiler looks for them -->
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-testing</artifactId><scope>test</scope></dependency>
    <!-- applications add it: docs/operate/metrics.md -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-prometheus</artifactId><scope>test</scope></dependency>
    <!-- the reference encoding for tests -->
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Strings are joined by plain code: what Java links for that at run time holds up the start of an application. -->
            <arg>-XDstringConcat=inline</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>oldest-opentelemetry</id>
            <phase>process-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/oldest-opentelemetry</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-context</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-common</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-trace</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-metrics</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-logs</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-autoconfigure</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-autoconfigure-spi</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp-common</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-common</artifactId><version>${opentelemetry.oldest}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Tests use a real backend. Installing the libraries must not build it. -->
      <id>tests</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-backend</artifactId><scope>test</scope></dependency>
        <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-testing</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
