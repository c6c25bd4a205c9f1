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
  <artifactId>meshspan-mesh</artifactId>
  <description>The reference mesh: real nodes on real libraries.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- The release archives contain this jar's bill of materials. -->
    <cyclonedx.skipNotDeployed>false</cyclonedx.skipNotDeployed>
    <endive.version>1.2.0</endive.version>
    <!-- newer plugins are not published -->
    <endive-plugin.version>1.0.0</endive-plugin.version>
    <runnable.jar>${project.build.directory}/meshspan-mesh.jar</runnable.jar>
    <class.archive>${project.build.directory}/meshspan-mesh.jsa</class.archive>
  </properties>

  <dependencies>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-log</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-sdk</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-ratis</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-pekko</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-instrumentation-java-spiffe</artifactId></dependency>
    <dependency><groupId>org.jgrapht</groupId><artifactId>jgrapht-core</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId></dependency>
    <!-- Ratis does not start without a registry of metrics -->
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-cluster-typed_2.13</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-distributed-data_2.13</artifactId></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-slf4j_2.13</artifactId></dependency>
    <dependency><groupId>io.spiffe</groupId><artifactId>java-spiffe-core</artifactId></dependency>
    <dependency><groupId>io.spiffe</groupId><artifactId>java-spiffe-provider</artifactId></dependency>
    <!-- the identity service: its gRPC, on a Unix domain socket, and its certificates -->
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <!-- runs the EVM, which is WebAssembly -->
    <dependency><groupId>run.endive</groupId><artifactId>runtime</artifactId><version>${endive.version}</version></dependency>
    <!-- calls libbpf -->
    <dependency><groupId>net.java.dev.jna</groupId><artifactId>jna</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <!-- metrics for Prometheus, where a node is told to show them -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-prometheus</artifactId><scope>runtime</scope></dependency>
    <!-- Ethereum's transactions and ABI -->
    <dependency><groupId>org.web3j</groupId><artifactId>abi</artifactId></dependency>
    <dependency><groupId>org.web3j</groupId><artifactId>crypto</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>

    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-log</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- The EVM: WebAssembly, which src/main/rust/compile.sh makes of Rust, becomes classes. -->
      <plugin>
        <groupId>run.endive</groupId>
        <artifactId>endive-compiler-maven-plugin</artifactId>
        <version>${endive-plugin.version}</version>
        <executions>
          <execution>
            <id>evm</id>
            <goals><goal>compile</goal></goals>
            <configuration>
              <wasmFile>${project.basedir}/src/main/rust/evm.wasm</wasmFile>
              <name>io.meshspan.mesh.evm.RevmModule</name>
              <!-- Part of a precompiled contract is too large for a JVM method. A changed module may have
                   another number for it: the build then fails and says which. -->
              <interpreterFallback>FAIL</interpreterFallback>
              <interpretedFunctions><function>659</function></interpretedFunctions>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- One runnable jar, target/meshspan-mesh.jar: what the meshspan command starts as processes. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>runnable-jar</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <shadedArtifactAttached>true</shadedArtifactAttached>
              <shadedClassifierName>runnable</shadedClassifierName>
              <skip>${runnable.isCurrent}</skip>
              <outputFile>${runnable.jar}</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/versions/*/OSGI-INF/**</exclude>
                    <exclude>META-INF/DEPENDENCIES</exclude>
                    <exclude>google/protobuf/*.proto</exclude>
                    <exclude>ratis-version.properties</exclude>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>io.meshspan.mesh.MeshNode</mainClass>
                  <manifestEntries>
                    <Multi-Release>true</Multi-Release>
                    <!-- Ratis's Netty loads native code where there is some; JDK 24 and newer warn without this. -->
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                  </manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <!-- Pekko's modules each bring defaults in a file of this name. -->
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>reference.conf</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>version.conf</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer">
                  <addHeader>false</addHeader>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The EVM's compiler writes its source anew in every build. With a new time, all of the mesh would be compiled again. -->
            <id>evm-time</id>
            <phase>process-sources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <touch>
                  <filelist dir="." files="pom.xml"/>
                  <mergemapper to="${project.build.directory}/generated-sources/endive-compiler/io/meshspan/mesh/evm/RevmModule.java"/>
                </touch>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Neither the shade plugin nor the class archive has a check of its own. -->
            <id>jar-is-current</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <condition property="runnable.isCurrent" else="false">
                  <and>
                    <available file="${runnable.jar}"/>
                    <uptodate targetfile="${class.archive}">
                      <srcresources>
                        <path refid="maven.runtime.classpath"/>
                        <fileset dir="${project.build.outputDirectory}"/>
                        <file file="${runnable.jar}"/>
                        <!-- at least the sources that ./meshspan compares the jar with -->
                        <fileset dir="../.." includes="pom.xml,.mvn/**,conventions/**,libraries/**,systems/**,demo/mesh/**"
                                 excludes="**/target/**,**/src/test/**"/>
                      </srcresources>
                    </uptodate>
                  </and>
                </condition>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- ./meshspan compares the jar's time with that of the sources. A new time invalidates the class archive. -->
            <id>jar-time</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target unless="${runnable.isCurrent}"><touch file="${runnable.jar}"/></target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- A class data sharing archive, target/meshspan-mesh.jsa, halves the processor time of a node's start. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>class-archive</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${runnable.isCurrent}</skip>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-XX:ArchiveClassesAtExit=${class.archive}</argument>
                <argument>-Xlog:disable</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-Xmx256m</argument>
                <argument>-jar</argument>
                <argument>${runnable.jar}</argument>
                <argument>warm-up</argument>
                <argument>${project.build.directory}/warm-up</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Tests use a real backend. Without them, "./meshspan demo" builds the mesh and the backend at the same time. -->
      <id>tests</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-backend</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
