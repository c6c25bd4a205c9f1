package io.meshspan.agent.library;

import io.meshspan.instrumentation.kafka.KafkaLibrary;
import io.meshspan.instrumentation.pekko.PekkoLibrary;
import io.meshspan.instrumentation.ratis.RatisClientLibrary;
import io.meshspan.instrumentation.ratis.RatisEnvelopeLibrary;
import io.meshspan.instrumentation.ratis.RatisServerLibrary;
import io.meshspan.instrumentation.zookeeper.ZooKeeperLibrary;

/**
 * The extension's module for each library, with the names that turn it off. The entry classes
 * instantiate them by reflection.
 */
public final class Modules {
  private static final String ALL = "meshspan";
  private static final String RATIS = "meshspan-ratis";

  private Modules() {}

  public static final class RatisServer extends LibraryModule {
    public RatisServer() {
      super(new RatisServerLibrary(), "meshspan-ratis-server", RATIS, ALL);
    }
  }

  public static final class RatisClient extends LibraryModule {
    public RatisClient() {
      super(new RatisClientLibrary(), "meshspan-ratis-client", RATIS, ALL);
    }
  }

  public static final class RatisEnvelope extends LibraryModule {
    public RatisEnvelope() {
      super(new RatisEnvelopeLibrary(), "meshspan-ratis-envelopes", RATIS, ALL);
    }
  }

  public static final class Kafka extends LibraryModule {
    public Kafka() {
      super(new KafkaLibrary(), "meshspan-kafka", ALL);
    }
  }

  public static final class ZooKeeper extends LibraryModule {
    public ZooKeeper() {
      super(new ZooKeeperLibrary(), "meshspan-zookeeper", ALL);
    }
  }

  public static final class Pekko extends LibraryModule {
    public Pekko() {
      super(new PekkoLibrary(), "meshspan-pekko", ALL);
    }
  }
}
