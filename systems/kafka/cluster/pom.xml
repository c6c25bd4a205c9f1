<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.meshspan</groupId>
    <artifactId>meshspan-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>meshspan-kafka-cluster</artifactId>
  <description>A Kafka cluster for the demo, the benchmarks and the live tests.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.test.skip>true</maven.test.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-fixture</artifactId></dependency>
    <!-- traces the producer -->
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-sdk</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency>
      <!-- The command's jar gets it with the watcher. -->
      <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka-demo.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><artifactId>maven-failsafe-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The tests need the agent. With -DskipTests they are not compiled, so the command builds without it. -->
      <id>tests</id>
      <activation><property><name>!skipTests</name></property></activation>
      <properties><maven.test.skip>false</maven.test.skip></properties>
      <dependencies>
        <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-fixture</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-kafka</artifactId><scope>test</scope></dependency>
        <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-agent-testing</artifactId><scope>test</scope></dependency>
        <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-kafka-watcher</artifactId><scope>test</scope></dependency>
        <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-testing</artifactId><scope>test</scope></dependency>
        <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-agent-extension</artifactId><classifier>classes</classifier><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
