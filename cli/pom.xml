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
  <artifactId>meshspan-cli</artifactId>
  <description>The meshspan command.</description>

  <properties>
    <test.forksWithSlow>2</test.forksWithSlow>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- The release archives contain this jar's bill of materials. -->
    <cyclonedx.skipNotDeployed>false</cyclonedx.skipNotDeployed>
    <!-- The bill of materials lists what is in the jar. -->
    <includeProvidedScope>false</includeProvidedScope>
    <runnable.jar>${project.build.directory}/meshspan.jar</runnable.jar>
    <!-- Written once the jar is complete. -->
    <runnable.stamp>${project.build.directory}/runnable.stamp</runnable.stamp>
  </properties>

  <dependencies>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-cli-common</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-demo-launcher</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-demo-load</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-sdk</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-kafka-watcher</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-codegen</artifactId></dependency>
    <!-- so that "meshspan config" tries a file that an application will read -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-sdk-extension-declarative-config</artifactId><scope>runtime</scope></dependency>
    <!-- parses that file -->
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-api</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <!-- parquet-java, with stand-ins for the few classes of Hadoop that it names -->
    <dependency><groupId>blue.strategic.parquet</groupId><artifactId>parquet-floor</artifactId></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-testing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>test-helpers</id>
            <goals><goal>test-jar</goal></goals>
            <configuration>
              <includes>
                <include>**/CommandOutput.class</include>
                <include>**/MeshspanProcess*.class</include>
                <include>**/ParquetSpans*.class</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- One runnable jar, target/meshspan.jar. It holds no mesh: that is a jar and a process of its own. -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <configuration>
          <skip>${runnable.isCurrent}</skip>
          <createDependencyReducedPom>false</createDependencyReducedPom>
        </configuration>
        <executions>
          <execution>
            <!-- Makes Parquet use our Jackson instead of its own copy. A separate step, since a relocation parses every class of its input. -->
            <id>parquet</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/parquet-hadoop.jar</outputFile>
              <artifactSet><includes><include>org.apache.parquet:parquet-hadoop</include></includes></artifactSet>
              <filters><filter><artifact>io.meshspan:*</artifact><excludes><exclude>**</exclude></excludes></filter></filters>
              <relocations>
                <relocation><pattern>shaded.parquet.com.fasterxml.jackson</pattern><shadedPattern>com.fasterxml.jackson</shadedPattern></relocation>
              </relocations>
            </configuration>
          </execution>
          <execution>
            <id>runnable-jar</id>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <shadedArtifactAttached>true</shadedArtifactAttached>
              <shadedClassifierName>runnable</shadedClassifierName>
              <outputFile>${runnable.jar}</outputFile>
              <artifactSet>
                <excludes><exclude>org.apache.parquet:parquet-hadoop</exclude><exclude>org.apache.parquet:parquet-jackson</exclude></excludes>
              </artifactSet>
              <extraJars><extraJar>${project.build.directory}/parquet-hadoop.jar</extraJar></extraJars>
              <filters>
                <filter>
                  <!-- the page of a service that documents itself, which none of ours does; constants of Picnic, a signature that no certificate has -->
                  <artifact>com.linecorp.armeria:armeria</artifact>
                  <excludes>
                    <exclude>com/linecorp/armeria/server/docs/*.gz</exclude>
                    <exclude>com/linecorp/armeria/server/docs/*.ttf</exclude>
                    <exclude>com/linecorp/armeria/server/docs/assets/**</exclude>
                    <exclude>com/linecorp/armeria/internal/shaded/bouncycastle/pqc/legacy/picnic/*.properties</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Protocols and forms that neither Armeria nor our code refers to. -->
                  <artifact>io.netty:*</artifact>
                  <excludes>
                    <exclude>io/netty/handler/codec/http/multipart/**</exclude>
                    <exclude>io/netty/handler/codec/rtsp/**</exclude>
                    <exclude>io/netty/handler/codec/socks/**</exclude>
                    <exclude>io/netty/handler/codec/spdy/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Its instrumentation of libraries that the jar does not have. -->
                  <artifact>io.micrometer:micrometer-core</artifact>
                  <excludes>
                    <exclude>io/micrometer/core/instrument/binder/commonspool2/**</exclude>
                    <exclude>io/micrometer/core/instrument/binder/db/**</exclude>
                    <exclude>io/micrometer/core/instrument/binder/httpcomponents/**</exclude>
                    <exclude>io/micrometer/core/instrument/binder/hystrix/**</exclude>
                    <exclude>io/micrometer/core/instrument/binder/jersey/**</exclude>
                    <exclude>io/micrometer/core/instrument/binder/jetty/**</exclude>
                    <exclude>io/micrometer/core/instrument/binder/jpa/**</exclude>
                    <exclude>io/micrometer/core/instrument/binder/mongodb/**</exclude>
                    <exclude>io/micrometer/core/instrument/binder/okhttp3/**</exclude>
                    <exclude>io/micrometer/core/instrument/binder/tomcat/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- The receivers decompress three of its formats. -->
                  <artifact>io.airlift:aircompressor</artifact>
                  <excludes>
                    <exclude>io/airlift/compress/bzip2/**</exclude>
                    <exclude>io/airlift/compress/deflate/**</exclude>
                    <exclude>io/airlift/compress/gzip/**</exclude>
                    <exclude>io/airlift/compress/hadoop/**</exclude>
                    <exclude>io/airlift/compress/lzo/**</exclude>
                    <exclude>io/airlift/compress/*/*Hadoop*</exclude>
                    <exclude>io/airlift/compress/*/*Codec*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- Columns of spans have no geometry: Parquet's statistics only name its types. -->
                  <artifact>org.locationtech.jts:jts-core</artifact>
                  <includes><include>org/locationtech/jts/geom/**</include><include>org/locationtech/jts/io/**</include></includes>
                </filter>
                <filter>
                  <!-- The sources of its generated messages, their JSON for a broker's request log, and the parts of OTLP that its clients' metrics do not use. -->
                  <artifact>org.apache.kafka:kafka-clients</artifact>
                  <excludes>
                    <exclude>common/message/**</exclude>
                    <exclude>org/apache/kafka/common/message/*JsonConverter*</exclude>
                    <exclude>org/apache/kafka/shaded/io/opentelemetry/proto/collector/**</exclude>
                    <exclude>org/apache/kafka/shaded/io/opentelemetry/proto/logs/**</exclude>
                    <exclude>org/apache/kafka/shaded/io/opentelemetry/proto/profiles/**</exclude>
                    <exclude>org/apache/kafka/shaded/io/opentelemetry/proto/trace/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- The backend receives no profiles. -->
                  <artifact>io.opentelemetry.proto:*</artifact>
                  <excludes>
                    <exclude>io/opentelemetry/proto/collector/profiles/**</exclude>
                    <exclude>io/opentelemetry/proto/profiles/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- The page loads only the minified modules. -->
                  <artifact>org.webjars.npm:*</artifact>
                  <excludes><exclude>**/*.map</exclude><exclude>**/*.ts</exclude><exclude>**/*.md</exclude><exclude>**/development/**</exclude><exclude>**/node/**</exclude></excludes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <!-- what only compilers and application servers read -->
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/native/lib/*.a</exclude>
                    <exclude>META-INF/jandex.idx</exclude>
                    <exclude>META-INF/maven/**/pom.xml</exclude>
                    <exclude>parquet.thrift</exclude>
                    <exclude>**/*.proto</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>io.meshspan.cli.MeshspanCli</mainClass>
                  <manifestEntries>
                    <Multi-Release>true</Multi-Release>
                    <!-- Netty; JDK 24 and newer warn without this. -->
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                  </manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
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
            <!-- The shade plugin has no check of its own. -->
            <id>jar-is-current</id>
            <phase>prepare-package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <condition property="runnable.isCurrent" else="false">
                  <and>
                    <available file="${runnable.jar}"/>
                    <uptodate targetfile="${runnable.stamp}">
                      <srcresources>
                        <path refid="maven.runtime.classpath"/>
                        <fileset dir="${project.build.outputDirectory}"/>
                        <filelist dir="." files="pom.xml,../pom.xml"/>
                      </srcresources>
                    </uptodate>
                  </and>
                </condition>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- ./meshspan compares the jar's time with that of the sources. -->
            <id>jar-time</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target><touch file="${runnable.jar}"/><touch file="${runnable.stamp}"/></target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
