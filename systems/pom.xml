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
  <artifactId>meshspan-systems</artifactId>
  <packaging>pom</packaging>
  <description>Lists the traced systems. The agent depends on this POM, and so packages the hooks of all of them.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <modules>
    <module>cassandra</module>
    <module>cassandra/cluster</module>
    <module>djl</module>
    <module>fixture</module>
    <module>java-spiffe</module>
    <module>kafka</module>
    <module>kafka/cluster</module>
    <module>kafka/watcher</module>
    <module>onnxruntime</module>
    <module>operator-sdk</module>
    <module>pekko</module>
    <module>pekko/agent-tests</module>
    <module>pekko/hooks</module>
    <module>ratis</module>
    <module>ratis/agent-tests</module>
    <module>ratis/hooks</module>
    <module>web3j</module>
    <module>zookeeper</module>
    <module>zookeeper/cluster</module>
  </modules>

  <!-- The modules with hooks. Their parent is the root POM, so they do not inherit this list. -->
  <dependencies>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-cassandra</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-djl</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-kafka</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-onnxruntime</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-operator-sdk</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-pekko-hooks</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-ratis-hooks</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-web3j</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-zookeeper</artifactId><version>${project.version}</version></dependency>
  </dependencies>
</project>
