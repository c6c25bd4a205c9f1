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
  <artifactId>meshspan-api</artifactId>
  <description>The typed span API on the OpenTelemetry API.</description>

  <dependencies>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId></dependency>
    <!-- One annotation, which only Kotlin's compiler reads. -->
    <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>${kotlin.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik-api</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The families: generated from the registry in every build. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>generate-families</id>
            <phase>generate-sources</phase>
            <goals><goal>java</goal></goals>
            <configuration>
              <mainClass>io.meshspan.codegen.Generate</mainClass>
              <arguments>
                <argument>java</argument>
                <argument>${project.build.directory}/generated-sources/meshspan</argument>
              </arguments>
              <includePluginDependencies>true</includePluginDependencies>
              <includeProjectDependencies>false</includeProjectDependencies>
            </configuration>
          </execution>
        </executions>
        <dependencies>
          <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-codegen</artifactId><version>${project.version}</version></dependency>
        </dependencies>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>add-families</id>
            <phase>generate-sources</phase>
            <goals><goal>add-source</goal></goals>
            <configuration><sources><source>${project.build.directory}/generated-sources/meshspan</source></sources></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Fixtures that create every span of the registry, for other modules' tests; and the tests
             that hold for every engine below, which the sdk runs over its own. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>catalog-span</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <includes>
                <include>io/meshspan/api/CatalogSpan*.class</include>
                <include>io/meshspan/api/FilePermissions.class</include>
                <include>io/meshspan/api/FreePorts.class</include>
                <include>io/meshspan/api/PropertySeed.class</include>
                <include>io/meshspan/api/ServerProcess.class</include>
                <include>META-INF/services/net.jqwik.*</include>
                <include>io/meshspan/api/Recorder*.class</include>
                <include>io/meshspan/api/EverySpan*.class</include>
                <include>io/meshspan/api/ClosingTest*.class</include>
                <include>io/meshspan/api/SpanFailureTest*.class</include>
                <include>io/meshspan/api/SpanDurationTest*.class</include>
                <include>io/meshspan/api/InvalidValuesTest*.class</include>
                <include>io/meshspan/api/ConcurrentSpansTest*.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
