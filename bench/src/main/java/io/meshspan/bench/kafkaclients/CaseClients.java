package io.meshspan.bench.kafkaclients;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.meshspan.fixture.kafka.KafkaCluster;
import io.meshspan.fixture.kafka.client.ConsumerApplication;
import io.meshspan.fixture.kafka.client.ConsumerApplication.GroupSpec;
import io.meshspan.fixture.kafka.client.GroupFault;
import io.meshspan.fixture.kafka.client.SteadyProducer;
import io.meshspan.fixture.kafka.client.TopicAdmin;
import io.meshspan.fixture.kafka.client.TransactionalProducer;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerProvider;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** The topic and the clients of one case. None of them is traced. */
final class CaseClients implements AutoCloseable {
  private static final Tracer UNTRACED = TracerProvider.noop().get("");
  private static final String PASSWORD = "benchmark";
  private static final int MAX_BATCH_BYTES = 30_000;
  private static final int THROTTLED_RECORD_BYTES = 1_000;

  /** A new group finds this many seconds of records, and reads them in about 100 s. */
  private static final int BACKLOG_SECONDS = 3_600;

  private final CasePlan plan;
  private final CaseBench.Timing timing;
  private final GroupSpec spec;
  private final KafkaCluster cluster;
  private final TopicAdmin topics;
  private final ConsumerApplication group;
  private final TransactionalProducer transactions;
  private volatile SteadyProducer producer;

  /** Creates the topic, and starts healthy clients. */
  CaseClients(CasePlan plan, CaseBench.Timing timing, KafkaCluster cluster, TopicAdmin topics)
      throws InterruptedException, ExecutionException {
    this.plan = plan;
    this.timing = timing;
    this.spec = plan.group();
    this.cluster = cluster;
    this.topics = topics;
    String servers = cluster.bootstrapServers();
    group = new ConsumerApplication(spec, consumerSettings(servers), UNTRACED);
    transactions = new TransactionalProducer(servers, plan.transactionalId(), spec.partitions());

    if (plan.type() == ClientCase.WRONG_PASSWORD) {
      createUser(); // first, so that a broker that knows the topic also knows the user
    }
    topics.growTo(plan.topic(), spec.partitions().size());
    producer = startProducer(PASSWORD);
    switch (plan.type()) {
      case RETENTION_LOSS -> configureTopic("segment.ms", 5_000);
      case OPEN_TRANSACTION -> transactions.start();
      case TOO_LARGE -> configureTopic("max.message.bytes", MAX_BATCH_BYTES);
      case QUOTA -> producer.setRecordBytes(THROTTLED_RECORD_BYTES);
      case NEW_GROUP ->
          producer.backfill(Duration.ofSeconds(BACKLOG_SECONDS), BACKLOG_SECONDS * spec.rate());
      default -> {}
    }
    if (plan.type().hasGroup() && plan.type() != ClientCase.NEW_GROUP) {
      group.start();
    }
  }

  /** Begins the case after its delay. A case that repeats runs until it is interrupted. */
  Void run() throws InterruptedException, ExecutionException {
    SECONDS.sleep(plan.delay().toSeconds());
    switch (plan.type()) {
      case STUCK_PARTITION -> group.setFault(GroupFault.STUCK_PARTITION, true);
      case SLOW_GROUP -> group.setFault(GroupFault.SLOW_GROUP, true);
      case REBALANCE_STORM -> group.setFault(GroupFault.REBALANCE_STORM, true);
      case EMPTY_GROUP -> group.setFault(GroupFault.EMPTY_GROUP, true);
      case RETENTION_LOSS -> pauseBeyondRetention();
      case OPEN_TRANSACTION -> transactions.setHolding(true);
      case WRONG_PASSWORD -> {
        producer.close();
        producer = startProducer("outdated");
      }
      case TOO_LARGE -> producer.setRecordBytes(2 * MAX_BATCH_BYTES);
      // A quota applies to each broker, which gets about a third.
      case QUOTA -> setQuota(spec.rate() * THROTTLED_RECORD_BYTES / 8);
      case BATCH_CONSUMER -> catchUpEachMinute();
      case CONSUMER_RESTART -> restartEachTenMinutes();
      case NEW_GROUP -> {
        group.limitSpeed(BACKLOG_SECONDS / 100.0);
        group.start();
      }
      case IDLE_TOPIC -> producer.close();
      case STEADY_GROUP -> {}
    }
    return null;
  }

  private void pauseBeyondRetention() throws InterruptedException, ExecutionException {
    configureTopic("retention.ms", 1_000 * timing.retentionSeconds());
    while (true) {
      group.setFault(GroupFault.PAUSED_GROUP, true);
      SECONDS.sleep(timing.retentionSeconds() + 30L);
      group.setFault(GroupFault.PAUSED_GROUP, false);
      SECONDS.sleep(timing.retentionSeconds());
    }
  }

  private void catchUpEachMinute() throws InterruptedException, ExecutionException {
    while (true) {
      long nextRun = System.nanoTime() + SECONDS.toNanos(60);
      long end = topics.endOffsets(spec.partitions());
      group.setFault(GroupFault.EMPTY_GROUP, false);
      while (topics.committedOffsets(spec.name()) < end) {
        SECONDS.sleep(1);
      }
      group.setFault(GroupFault.EMPTY_GROUP, true);
      TimeUnit.NANOSECONDS.sleep(nextRun - System.nanoTime());
    }
  }

  private void restartEachTenMinutes() throws InterruptedException {
    while (true) {
      for (int member = 1; member <= spec.members(); member++) {
        group.setStopped(member, true);
        SECONDS.sleep(5);
        group.setStopped(member, false);
        SECONDS.sleep(10);
      }
      TimeUnit.MINUTES.sleep(10);
    }
  }

  private Map<String, Object> consumerSettings(String servers) {
    return switch (plan.type()) {
      case SLOW_GROUP -> Map.of("bootstrap.servers", servers, "max.poll.records", spec.rate());
      case OPEN_TRANSACTION ->
          Map.of("bootstrap.servers", servers, "isolation.level", "read_committed");
      default -> Map.of("bootstrap.servers", servers);
    };
  }

  private SteadyProducer startProducer(String password) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", cluster.bootstrapServers());
    settings.put("client.id", plan.client());
    settings.put("linger.ms", timing.lingerMillis());
    if (plan.type() == ClientCase.WRONG_PASSWORD) {
      settings.put("bootstrap.servers", cluster.loginServers());
      settings.put("enable.idempotence", false); // or it would give up after the first failure
      settings.put("security.protocol", "SASL_PLAINTEXT");
      settings.put("sasl.mechanism", ScramMechanism.SCRAM_SHA_256.mechanismName());
      settings.put(
          "sasl.jaas.config",
          "%s required username=\"%s\" password=\"%s\";"
              .formatted(ScramLoginModule.class.getName(), plan.user(), password));
    }
    return SteadyProducer.start(settings, spec.partitions(), spec.rate(), UNTRACED);
  }

  private void createUser() throws InterruptedException, ExecutionException {
    var hashing = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096);
    var user = new UserScramCredentialUpsertion(plan.user(), hashing, PASSWORD);
    topics.admin().alterUserScramCredentials(List.of(user)).all().get();
  }

  private void configureTopic(String name, int value)
      throws InterruptedException, ExecutionException {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, plan.topic());
    var set = new AlterConfigOp(new ConfigEntry(name, "" + value), AlterConfigOp.OpType.SET);
    topics.admin().incrementalAlterConfigs(Map.of(topic, List.of(set))).all().get();
  }

  private void setQuota(int bytesPerSecond) throws InterruptedException, ExecutionException {
    var quota =
        new ClientQuotaAlteration(
            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, plan.client())),
            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", (double) bytesPerSecond)));
    topics.admin().alterClientQuotas(List.of(quota)).all().get();
  }

  /** What Kafka itself says, to tell a missed fault from one that did not happen. */
  String state() throws InterruptedException, ExecutionException {
    String state =
        "%s: %d records written, %d failed"
            .formatted(plan.type(), producer.acknowledged(), producer.failed());
    if (!plan.type().hasGroup()) {
      return state;
    }
    long committed = topics.committedOffsets(spec.name());
    return state
        + ", "
        + (topics.endOffsets(spec.partitions()) - committed)
        + " not committed by the group";
  }

  @Override
  public void close() {
    group.close();
    transactions.close();
    producer.close();
  }
}
