<!-- Merged into the image's configuration. Compose and Kubernetes use the same host names. -->
<clickhouse>
  <logger>
    <level>information</level>
    <console>1</console>
    <log remove="remove"/>
    <errorlog remove="remove"/>
  </logger>

  <!-- With both macros, Meshspan creates replicated tables. Servers with the same shard hold the same spans. -->
  <macros>
    <shard from_env="SHARD"/>
    <replica from_env="REPLICA"/>
  </macros>
  <zookeeper>
    <node><host>keeper-0.keeper</host><port>9181</port></node>
    <node><host>keeper-1.keeper</host><port>9181</port></node>
    <node><host>keeper-2.keeper</host><port>9181</port></node>
  </zookeeper>

  <!-- Replicas fetch parts from each other at this name, port 9009. -->
  <interserver_http_host from_env="REPLICA"/>
  <interserver_http_credentials>
    <user>replica</user>
    <password from_env="MESHSPAN_PASSWORD"/>
  </interserver_http_credentials>

  <!-- The diagnosis polls, so logs of queries would grow without end. -->
  <query_log><ttl>event_date + INTERVAL 3 DAY</ttl></query_log>
  <part_log><ttl>event_date + INTERVAL 3 DAY</ttl></part_log>
  <query_views_log remove="remove"/>
  <processors_profile_log remove="remove"/>
  <trace_log remove="remove"/>
  <text_log remove="remove"/>
</clickhouse>
