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
  <description>Meshspan for applications that run with OpenTelemetry's Java agent. The module also builds the stand-alone agent.</description>

  <properties>
    <!-- what the extension is compiled for; agent/testing has the versions that it is tested in -->
    <opentelemetry-agent-api.version>2.31.1-alpha</opentelemetry-agent-api.version>
    <!-- The bill of materials lists what the jars contain. -->
    <includeProvidedScope>false</includeProvidedScope>
  </properties>

  <dependencies>
    <!-- packaged, under other names where they stand beside the application's classes; optional, so that a build which
         takes the extension from a repository gets nothing else -->
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-sdk</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-systems</artifactId><version>${project.version}</version><type>pom</type><optional>true</optional></dependency>
    <!-- reads profiles; packaged in both jars -->
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId><optional>true</optional></dependency>
    <!-- TLS for the report of a failed start; the SDK brings it only at run time -->
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-exporter-common</artifactId><optional>true</optional></dependency>
    <!-- packaged in the stand-alone agent; the extension uses that of OpenTelemetry's agent -->
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><version>${byte-buddy.version}</version><optional>true</optional></dependency>
    <!-- those of OpenTelemetry's agent -->
    <dependency>
      <groupId>io.opentelemetry.javaagent</groupId><artifactId>opentelemetry-javaagent-extension-api</artifactId><version>${opentelemetry-agent-api.version}</version><scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api-incubator</artifactId><version>${opentelemetry.version}-alpha</version><scope>provided</scope></dependency>
    <!-- only so that javac can read Byte Buddy's class files without a warning -->
    <dependency><groupId>com.github.spotbugs</groupId><artifactId>spotbugs-annotations</artifactId><version>${spotbugs.version}</version><scope>provided</scope></dependency>
    <!-- run by the build -->
    <dependency><groupId>io.meshspan</groupId><artifactId>meshspan-agent-packager</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <finalName>meshspan-agent-extension</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <excludes><exclude>io/meshspan/agent/entry/**</exclude><exclude>io/meshspan/agent/boot/**</exclude></excludes>
              <!-- String concatenation by invokedynamic would slow the application's start. -->
              <compilerArgs combine.children="append"><arg>-XDstringConcat=inline</arg></compilerArgs>
            </configuration>
          </execution>
          <execution>
            <!-- An old JVM loads these too. They come first, since the other classes use them. -->
            <id>entry-classes</id>
            <phase>process-resources</phase>
            <goals><goal>compile</goal></goals>
            <configuration>
              <release>8</release>
              <includes><include>io/meshspan/agent/entry/**</include><include>io/meshspan/agent/boot/**</include></includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <!-- what the agent opens for itself; see JdkInternals -->
        <configuration><argLine>${test.jvm} --add-opens=java.base/java.util.concurrent.locks=ALL-UNNAMED --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED --add-opens=java.management/com.sun.jmx.mbeanserver=ALL-UNNAMED --add-opens=java.management/com.sun.jmx.interceptor=ALL-UNNAMED --add-opens=java.management/javax.management.modelmbean=ALL-UNNAMED</argLine></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <!-- The shaded jar replaces this one, and a second build must not shade it again. -->
        <configuration><forceCreation>true</forceCreation></configuration>
        <executions>
          <execution>
            <!-- The classes before shading, for tests in other modules. -->
            <id>classes</id>
            <goals><goal>jar</goal></goals>
            <configuration><classifier>classes</classifier></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration><skip>false</skip><classpathScope>compile</classpathScope></configuration>
        <executions>
          <execution>
            <id>index</id>
            <phase>process-classes</phase>
            <goals><goal>java</goal></goals>
            <configuration>
              <mainClass>io.meshspan.agent.packager.HookIndex</mainClass>
              <arguments><argument>${project.build.outputDirectory}</argument></arguments>
            </configuration>
          </execution>
          <execution>
            <id>profiles</id>
            <phase>process-classes</phase>
            <goals><goal>java</goal></goals>
            <configuration>
              <mainClass>io.meshspan.agent.packager.ProfileIndex</mainClass>
              <arguments>
                <argument>${project.build.outputDirectory}</argument>
                <argument>${project.basedir}/../systems</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>stand-alone</id>
            <phase>package</phase>
            <goals><goal>java</goal></goals>
            <configuration>
              <mainClass>io.meshspan.agent.packager.AgentJar</mainClass>
              <arguments>
                <argument>${project.build.directory}/meshspan-agent.jar</argument>
                <argument>${project.build.outputDirectory}</argument>
                <argument>${agent.dependencies}</argument>
              </arguments>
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
              <artifactSet><includes><include>io.meshspan:*</include><include>org.snakeyaml:*</include></includes></artifactSet>
              <filters>
                <filter>
                  <artifact>io.meshspan:*</artifact>
                  <excludes>
                    <!-- for the packager, a compiler, and a library on the application's class path -->
                    <exclude>META-INF/services/*LibraryHooks</exclude>
                    <exclude>META-INF/services/javax.annotation.processing.Processor</exclude>
                    <exclude>io/meshspan/api/processor/**</exclude>
                    <exclude>reference.conf</exclude>
                    <!-- the agent's own, to compile against -->
                    <exclude>io/opentelemetry/**</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <!-- the stand-alone agent -->
                    <exclude>io/meshspan/agent/attach/**</exclude>
                    <exclude>io/meshspan/agent/boot/**</exclude>
                    <exclude>io/meshspan/agent/standalone/**</exclude>
                    <exclude>io/meshspan/agent/weave/AdviceWeaver*</exclude>
                  </excludes>
                </filter>
                <filter>
                  <!-- registered through entry classes -->
                  <artifact>io.meshspan:meshspan-sdk</artifact>
                  <excludes>
                    <exclude>META-INF/services/*ComponentProvider</exclude>
                    <exclude>META-INF/services/*ConfigurableSamplerProvider</exclude>
                    <exclude>META-INF/services/*ConfigurableSpanExporterProvider</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>org.snakeyaml:*</artifact>
                  <includes><include>org/snakeyaml/**</include></includes>
                </filter>
              </filters>
              <!-- An application with Meshspan's API has its own version; ours stands beside it under another name. -->
              <relocations>
                <relocation><pattern>io.meshspan.api</pattern><shadedPattern>io.meshspan.agent.shaded.api</shadedPattern></relocation>
                <relocation><pattern>io.meshspan.instrumentation</pattern><shadedPattern>io.meshspan.agent.shaded.instrumentation</shadedPattern></relocation>
                <relocation><pattern>org.snakeyaml</pattern><shadedPattern>io.meshspan.agent.shaded.snakeyaml</shadedPattern></relocation>
                <!-- OpenTelemetry's agent has ASM under its own name. -->
                <relocation><pattern>net.bytebuddy.jar.asm</pattern><shadedPattern>org.objectweb.asm</shadedPattern></relocation>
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
            <id>stand-alone</id>
            <phase>prepare-package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeTypes>pom</excludeTypes>
              <outputProperty>agent.dependencies</outputProperty>
              <silent>true</silent>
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
