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
  <artifactId>meshspan-agent-tests</artifactId>
  <description>Tests of both agent jars in real processes.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-agent-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-agent-extension</artifactId><classifier>classes</classifier><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-fixture</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-diagnosis</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-kafka-cluster</artifactId><scope>test</scope></dependency>
    <!-- a library to trace -->
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-web3j</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-sdk</artifactId><scope>test</scope></dependency>
    <!-- a server to trace; it uses the backend's Netty -->
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper</artifactId><version>${zookeeper.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions><scope>test</scope></dependency>
    <dependency><groupId>org.apache.zookeeper</groupId><artifactId>zookeeper-jute</artifactId><version>${zookeeper.version}</version><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions><scope>test</scope></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.17.0</version><scope>test</scope></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>4.1.12.1</version><scope>test</scope></dependency>
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>1.1.10.7</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><artifactId>maven-jar-plugin</artifactId><configuration><skipIfEmpty>true</skipIfEmpty></configuration></plugin>
      <plugin><artifactId>maven-failsafe-plugin</artifactId></plugin>
      <plugin>
        <!-- The agent depends on a system's module, so that module cannot run the tests that need the agent. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>add-test-source</goal><goal>add-test-resource</goal></goals>
            <configuration>
              <sources>
                <source>../../systems/djl/src/it/java</source>
                <source>../../systems/hazelcast/src/it/java</source>
                <source>../../systems/jgroups/src/it/java</source>
                <source>../../systems/kafka-connect/src/it/java</source>
                <source>../../systems/onnxruntime/src/it/java</source>
                <source>../../systems/operator-sdk/src/it/java</source>
                <source>../../systems/sofa-jraft/src/it/java</source>
                <source>../../systems/spring-boot/src/it/java</source>
                <source>../../systems/web3j/src/it/java</source>
              </sources>
              <resources>
                <resource><directory>../../systems/djl/src/it/resources</directory></resource>
                <resource><directory>../../systems/hazelcast/src/it/resources</directory></resource>
                <resource><directory>../../systems/jgroups/src/it/resources</directory></resource>
                <resource><directory>../../systems/kafka-connect/src/it/resources</directory></resource>
                <resource><directory>../../systems/onnxruntime/src/it/resources</directory></resource>
                <resource><directory>../../systems/operator-sdk/src/it/resources</directory></resource>
                <resource><directory>../../systems/sofa-jraft/src/it/resources</directory></resource>
                <resource><directory>../../systems/spring-boot/src/it/resources</directory></resource>
                <resource><directory>../../systems/web3j/src/it/resources</directory></resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
