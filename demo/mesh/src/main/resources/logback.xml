<!-- A node logs to its data directory alone; standard output belongs to READY and STATUS. At most 10 MB. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="FILE" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>${mesh.log.file:-node.log}</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>${mesh.log.file:-node.log}.%i</fileNamePattern>
      <minIndex>1</minIndex>
      <maxIndex>1</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <maxFileSize>5MB</maxFileSize>
    </triggeringPolicy>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{24} %msg%n%ex{6}</pattern>
    </encoder>
  </appender>
  <!-- Each failed attempt of a client that retries is no news. -->
  <logger name="org.apache.ratis.client.impl" level="OFF"/>
  <logger name="org.apache.ratis" level="WARN"/>
  <logger name="org.apache.ratis.util.VersionInfo" level="ERROR"/>
  <logger name="org.apache.pekko" level="WARN"/>
  <!-- A connection that is refused or ends is what membership is there to notice. -->
  <logger name="org.apache.pekko.stream.Materializer" level="ERROR"/>
  <!-- The same of java-spiffe's, with a stack trace each; what comes of it is read in the SVID's expiry. -->
  <logger name="io.spiffe.workloadapi.StreamObservers" level="OFF"/>
  <!-- gRPC sets an option of TCP on sockets that have none. -->
  <logger name="io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="FILE"/>
  </root>
</configuration>
