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
  <artifactId>meshspan-spring-boot-starter</artifactId>
  <description>Traces a Spring Boot 4 application with one dependency.</description>

  <properties>
    <spring-boot.version>4.2.0</spring-boot.version>
    <!-- what this Spring Boot is tested with, in this module alone -->
    <junit.version>6.1.3</junit.version>
    <logback.version>1.6.6</logback.version>
    <opentelemetry-agent.version>2.34.0</opentelemetry-agent.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>${spring-boot.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-sdk</artifactId></dependency>
    <dependency>
      <!-- Spring's observations as spans of whichever OpenTelemetry bean there is -->
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-opentelemetry</artifactId>
      <exclusions>
        <!-- would send metrics to the tracing backend without being asked -->
        <exclusion><groupId>io.micrometer</groupId><artifactId>micrometer-registry-otlp</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-tracing-bridge-otel</artifactId></dependency>
    <dependency><groupId>io.opentelemetry.instrumentation</groupId><artifactId>opentelemetry-jdbc</artifactId><version>${opentelemetry-instrumentation.version}</version></dependency>
    <!-- the endpoint, where the application has Actuator -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-actuator</artifactId><optional>true</optional></dependency>
    <!-- traced where the application has them -->
    <dependency><groupId>org.springframework</groupId><artifactId>spring-web</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-jdbc</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.projectreactor</groupId><artifactId>reactor-core</artifactId><optional>true</optional></dependency>
    <dependency><groupId>jakarta.servlet</groupId><artifactId>jakarta.servlet-api</artifactId><scope>provided</scope></dependency>
    <!-- a real service -->
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webmvc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-restclient</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-webflux</artifactId><scope>test</scope>
      <!-- the backend in the same process runs on NIO, and does not start with this on the class path -->
      <exclusions><exclusion><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-webclient</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-security</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-kafka</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-jdbc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-micrometer-tracing-test</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- reads a backend, in tests of modules that stand on this one -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>received-spans</id>
            <goals><goal>test-jar</goal></goals>
            <configuration><includes><include>io/meshspan/spring/ReceivedSpans*.class</include></includes></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- what editors know of the settings in application.properties -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>settings-metadata</id>
            <phase>process-classes</phase>
            <goals><goal>java</goal></goals>
            <configuration>
              <skip>false</skip>
              <classpathScope>compile</classpathScope>
              <mainClass>io.meshspan.spring.SettingsMetadata</mainClass>
              <arguments><argument>${project.build.outputDirectory}/META-INF/additional-spring-configuration-metadata.json</argument></arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>agent</id>
            <phase>process-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <skip>${maven.test.skip}</skip>
              <outputDirectory>${project.build.directory}/agent</outputDirectory>
              <stripVersion>true</stripVersion>
              <artifactItems>
                <artifactItem><groupId>io.opentelemetry.javaagent</groupId><artifactId>opentelemetry-javaagent</artifactId><version>${opentelemetry-agent.version}</version></artifactItem>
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
      </dependencies>
    </profile>
  </profiles>
</project>
