<configuration>
  <!-- A person reads this: warnings in one line each, on the error stream, without stack traces. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder><pattern>meshspan: %msg%nopex%n</pattern><charset>${meshspan.log.charset:-${file.encoding}}</charset></encoder>
  </appender>
  <!-- Quotes what a client sent in clear text to a port that speaks TLS: its token too. -->
  <logger name="com.linecorp.armeria.server.HttpServerPipelineConfigurator" level="ERROR"/>
  <!-- Warns of a renewed certificate, whose gauge nobody here reads. -->
  <logger name="io.micrometer.core.instrument.MeterRegistry" level="ERROR"/>
  <!-- Can quote the secrets of client.properties. The demo's clients have none, and set the property. -->
  <logger name="org.apache.kafka" level="${meshspan.kafka.log:-OFF}"/>
  <!-- The benchmark's writer warns of each attempt to reach a server that a fault has killed. -->
  <logger name="org.apache.zookeeper" level="ERROR"/>
  <!-- Confirms that an edited file applies. -->
  <logger name="io.meshspan.diagnosis.settings.SettingsFile" level="INFO"/>
  <logger name="io.meshspan.backend.access.TokenListFile" level="INFO"/>
  <root level="WARN"><appender-ref ref="stderr"/></root>
</configuration>
