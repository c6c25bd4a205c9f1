package io.meshspan.instrumentation.cassandra;

import static io.meshspan.instrumentation.cassandra.CassandraLibrary.PACKAGE;

import io.meshspan.instrumentation.common.hooks.Accessor;
import java.util.Map;

/** The private fields that the hooks read. */
final class CassandraAccessors {
  private static final String CALLBACK = PACKAGE + "net.RequestCallbacks$CallbackInfo";
  private static final String HINT_METRICS = PACKAGE + "metrics.HintedHandoffMetrics";
  private static final String INBOUND = PACKAGE + "net.InboundMessageHandlers";
  private static final String COUNTERS = PACKAGE + "net.InboundCounters";
  private static final String CACHE = "com.github.benmanes.caffeine.cache.Cache";

  static final Accessor CALLBACKS =
      Accessor.of("callbacks", PACKAGE + "net.RequestCallbacks").as(Map.class);
  static final Accessor CALLBACK_PEER =
      Accessor.of("peer", CALLBACK).as(PACKAGE + "locator.InetAddressAndPort");
  static final Accessor CALLBACK_CREATED_AT = Accessor.of("createdAtNanos", CALLBACK).asLong();
  static final Accessor READ_COMMAND =
      Accessor.of("command", PACKAGE + "service.reads.ReadCallback");
  static final Accessor OUTBOUND_METRICS =
      Accessor.of("metrics", PACKAGE + "net.OutboundConnections")
          .as(PACKAGE + "metrics.InternodeOutboundMetrics");
  static final Accessor URGENT_COUNTERS = Accessor.of("urgentCounters", INBOUND).as(COUNTERS);
  static final Accessor SMALL_COUNTERS = Accessor.of("smallCounters", INBOUND).as(COUNTERS);
  static final Accessor PROCESSED_COUNT = Accessor.of("processedCount", COUNTERS).asLong();
  static final Accessor HINTS_CREATED = Accessor.of("createdHintCounts", HINT_METRICS).as(CACHE);
  static final Accessor HINTS_NOT_STORED = Accessor.of("notStored", HINT_METRICS).as(CACHE);

  private CassandraAccessors() {}
}
