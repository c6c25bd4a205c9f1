<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>paxos</artifactId>
  <version>1</version>

  <properties>
    <meshspan.version>0.1.0-SNAPSHOT</meshspan.version>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <exec.mainClass>com.example.paxos.Cluster</exec.mainClass>
    <exec.cleanupDaemonThreads>false</exec.cleanupDaemonThreads>
  </properties>

  <dependencies>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-sdk</artifactId><version>${meshspan.version}</version></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-testing</artifactId><version>${meshspan.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.meshspan</groupId>
        <artifactId>meshspan-maven-plugin</artifactId>
        <version>${meshspan.version}</version>
        <configuration><packageName>com.example</packageName></configuration>
        <executions>
          <execution><goals><goal>generate</goal></goals></execution>
        </executions>
      </plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.15.0</version></plugin>
      <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.6</version></plugin>
    </plugins>
  </build>
</project>
