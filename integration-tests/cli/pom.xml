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
  <artifactId>meshspan-cli-tests</artifactId>
  <description>Tests that start the command as a process, and tests of deploy/.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
  </properties>

  <dependencies>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-cli</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-store-clickhouse</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-agent-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-fixture</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${kafka-demo.version}</version><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Tests start their jars as processes: built before, never on the class path. -->
    <dependency>
      <groupId>io.meshspan</groupId><artifactId>meshspan-mesh</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.meshspan</groupId><artifactId>meshspan-agent-extension</artifactId><version>${project.version}</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- only so that javac can read Armeria's class files without a warning -->
    <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><artifactId>maven-jar-plugin</artifactId><configuration><skipIfEmpty>true</skipIfEmpty></configuration></plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <!-- There is no target/classes: only tests are compiled. -->
        <configuration><compilerArgs combine.children="append"><arg>-Xlint:-path</arg></compilerArgs></configuration>
      </plugin>
      <plugin><artifactId>maven-failsafe-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>
