<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.meshspan</groupId>
    <artifactId>meshspan-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>meshspan-bench</artifactId>
  <description>Benchmarks that compare Meshspan with its alternatives.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId></dependency>
    <!-- for the synthetic mesh and its histogram; the command itself runs as a process -->
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-linearizability</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-testing</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-demo-load</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-kafka-cluster</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-zookeeper-cluster</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-cassandra-cluster</artifactId></dependency>
    <!-- the simulated large installation -->
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-diagnosis</artifactId><type>test-jar</type></dependency>
    <!-- starts ClickHouse -->
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-store-clickhouse</artifactId><type>test-jar</type></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk</artifactId></dependency>
    <!-- OpenTelemetry's encoder, to compare with ours -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-otlp-common</artifactId></dependency>
    <dependency>
      <!-- the load for Kafka's brokers, which run as processes -->
      <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka-demo.version}</version>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.openjdk.jmh</groupId><artifactId>jmh-core</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <proc combine.self="override"/>
          <annotationProcessorPaths>
            <path><groupId>org.openjdk.jmh</groupId><artifactId>jmh-generator-annprocess</artifactId><version>${jmh.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <!-- What bench/run puts on the class path. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
