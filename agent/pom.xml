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
  <artifactId>meshspan-agent-extension</artifactId>
  <description>Meshspan for applications that run with OpenTelemetry's Java agent.</description>

  <properties>
    <!-- what the extension is compiled for, and the agents that it is tested in -->
    <opentelemetry-agent-api.version>2.31.1-alpha</opentelemetry-agent-api.version>
    <opentelemetry-agent.oldest>2.25.0</opentelemetry-agent.oldest>
    <opentelemetry-agent.newest>2.34.0</opentelemetry-agent.newest>
    <!-- the newest Pekko is ${pekko.version} -->
    <pekko.oldest>1.0.1</pekko.oldest>
  </properties>

  <dependencies>
    <!-- packaged, under other names where they stand beside the application's classes; optional, so that a build which
         takes the extension from a repository gets nothing else -->
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-sdk</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-ratis</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-pekko</artifactId><optional>true</optional></dependency>
    <!-- the agent's own -->
    <dependency>
      <groupId>io.opentelemetry.javaagent</groupId><artifactId>opentelemetry-javaagent-extension-api</artifactId><version>${opentelemetry-agent-api.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api-incubator</artifactId><version>${opentelemetry.version}-alpha</version><scope>provided</scope></dependency>
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><version>${byte-buddy.version}</version><scope>provided</scope></dependency>
    <!-- only so that javac can read Byte Buddy's class files without a warning -->
    <dependency><groupId>com.github.spotbugs</groupId><artifactId>spotbugs-annotations</artifactId><version>${spotbugs.version}</version><scope>provided</scope></dependency>
    <!-- the application's -->
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-cluster-typed_2.13</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-distributed-data_2.13</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-netty</artifactId><version>${ratis.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-backend</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>meshspan-agent-extension</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration><excludes><exclude>io/meshspan/agent/entry/**</exclude></excludes></configuration>
          </execution>
          <execution>
            <!-- The agent loads these on every JVM that it supports. -->
            <id>entry-classes</id>
            <goals><goal>compile</goal></goals>
            <configuration>
              <release>8</release>
              <includes><include>io/meshspan/agent/entry/**</include></includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <!-- The shaded jar replaces this one, and a second build must not shade it again. -->
        <configuration><forceCreation>true</forceCreation></configuration>
      </plugin>
      <plugin>
        <!-- Which classes the agent defines beside Ratis and Pekko. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>helpers</id>
            <phase>process-test-classes</phase>
            <goals><goal>java</goal></goals>
            <configuration>
              <skip>false</skip>
              <classpathScope>test</classpathScope>
              <mainClass>io.meshspan.agent.HelperLists</mainClass>
              <arguments><argument>${project.build.outputDirectory}/META-INF/meshspan</argument></arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>extension</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet><includes><include>io.meshspan:*</include></includes></artifactSet>
              <filters>
                <filter>
                  <artifact>io.meshspan:*</artifact>
                  <excludes>
                    <!-- for a compiler, for OpenTelemetry's configuration file, and for Pekko where the jar is on its class path -->
                    <exclude>META-INF/services/javax.annotation.processing.Processor</exclude>
                    <exclude>META-INF/services/*ComponentProvider</exclude>
                    <exclude>io/meshspan/api/processor/**</exclude>
                    <exclude>reference.conf</exclude>
                    <!-- the agent's own, to compile against -->
                    <exclude>io/opentelemetry/**</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- registered through entry classes -->
                  <artifact>io.meshspan:meshspan-sdk</artifact>
                  <excludes>
                    <exclude>META-INF/services/*ConfigurableSamplerProvider</exclude>
                    <exclude>META-INF/services/*ConfigurableSpanExporterProvider</exclude>
                  </excludes>
                </filter>
              </filters>
              <!-- An application with Meshspan's API has its own version; ours stands beside it under another name. -->
              <relocations>
                <relocation><pattern>io.meshspan.api</pattern><shadedPattern>io.meshspan.agent.shaded.api</shadedPattern></relocation>
                <relocation><pattern>io.meshspan.instrumentation</pattern><shadedPattern>io.meshspan.agent.shaded.instrumentation</shadedPattern></relocation>
              </relocations>
              <transformers><transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/></transformers>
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
              <outputDirectory>${project.build.directory}/agent</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>io.opentelemetry.javaagent</groupId><artifactId>opentelemetry-javaagent</artifactId><version>${opentelemetry-agent.oldest}</version></artifactItem>
                <artifactItem><groupId>io.opentelemetry.javaagent</groupId><artifactId>opentelemetry-javaagent</artifactId><version>${opentelemetry-agent.newest}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <!-- a Ratis that must be left alone, and the supported ones before ${ratis.version} -->
          <execution>
            <id>ratis-3.0</id>
            <phase>process-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/ratis-3.0</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>3.0.1</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-common</artifactId><version>3.0.1</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>3.0.1</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-api</artifactId><version>3.0.1</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>3.0.1</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-proto</artifactId><version>3.0.1</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>3.0.1</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-server-api</artifactId><version>3.0.1</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-thirdparty-misc</artifactId><version>1.0.5</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>ratis-3.1</id>
            <phase>process-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/ratis-3.1</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>3.1.0</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-common</artifactId><version>3.1.0</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>3.1.0</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-api</artifactId><version>3.1.0</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>3.1.0</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-netty</artifactId><version>3.1.0</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-proto</artifactId><version>3.1.0</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>3.1.0</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-server-api</artifactId><version>3.1.0</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-thirdparty-misc</artifactId><version>1.0.6</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>ratis-3.2</id>
            <phase>process-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/ratis-3.2</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>3.2.2</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-common</artifactId><version>3.2.2</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>3.2.2</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-api</artifactId><version>3.2.2</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>3.2.2</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-netty</artifactId><version>3.2.2</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-proto</artifactId><version>3.2.2</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>3.2.2</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-server-api</artifactId><version>3.2.2</version></artifactItem>
                <artifactItem><groupId>org.apache.ratis</groupId><artifactId>ratis-thirdparty-misc</artifactId><version>1.0.11</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>oldest-pekko</id>
            <phase>process-test-resources</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/oldest-pekko</outputDirectory>
              <artifactItems>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-actor_2.13</artifactId><version>${pekko.oldest}</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-cluster_2.13</artifactId><version>${pekko.oldest}</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-coordination_2.13</artifactId><version>${pekko.oldest}</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-distributed-data_2.13</artifactId><version>${pekko.oldest}</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-pki_2.13</artifactId><version>${pekko.oldest}</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-protobuf-v3_2.13</artifactId><version>${pekko.oldest}</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-remote_2.13</artifactId><version>${pekko.oldest}</version></artifactItem>
                <artifactItem><groupId>org.apache.pekko</groupId><artifactId>pekko-stream_2.13</artifactId><version>${pekko.oldest}</version></artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- What runs the jar comes after it is packaged. -->
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <!-- Only the agent loads the shaded jar. -->
        <configuration><classesDirectory>${project.build.outputDirectory}</classesDirectory></configuration>
      </plugin>
    </plugins>
  </build>
</project>
