package io.meshspan.watcher.kafka;

import static io.meshspan.instrumentation.common.server.SpanReporter.SECOND;

import io.meshspan.api.core.TypedSpan;
import io.meshspan.instrumentation.common.server.ClientNames;
import io.meshspan.instrumentation.common.server.Interval;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTransactionsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.TopicPartition;

/** Reports {@code consumer_group.open_transaction}. */
final class Transactions {
  private static final long MIN_AGE_MILLIS = 30_000;

  private final Admin admin;
  private final Requests requests;
  private final Interval listDue = new Interval(29 * SECOND);
  private int emptyLists;
  private boolean lacksLog;
  private boolean hasSeenOne;

  Transactions(Admin admin, Requests requests) {
    this.admin = admin;
    this.requests = requests;
  }

  /** Redpanda has no topic for transactions, so a cluster without that topic is asked for them. */
  void checkUse(ClusterMetadata cluster) {
    lacksLog = cluster.lacksTransactionLog();
    if (!mayBeInUse()
        && !requests.skips(Fact.TRANSACTIONS)
        && cluster.unreachable().isEmpty()
        && listDue.isDue(cluster.at())) {
      hasSeenOne =
          requests
              .one(
                  Fact.TRANSACTION_USE,
                  () -> admin.listTransactions(requests.timed(new ListTransactionsOptions())).all())
              .filter(listed -> !listed.isEmpty())
              .isPresent();
    }
  }

  boolean mayBeInUse() {
    return hasSeenOne || !lacksLog;
  }

  /** Call it while a transaction blocks some partition. */
  void report(BrokerSpans spans) {
    hasSeenOne = true;
    var listed =
        requests.one(
            Fact.TRANSACTIONS,
            () ->
                admin
                    .listTransactions(
                        requests.timed(
                            new ListTransactionsOptions()
                                .filterStates(Set.of(TransactionState.ONGOING))))
                    .all());
    List<String> ids =
        listed.orElse(List.of()).stream().map(TransactionListing::transactionalId).toList();
    emptyLists = listed.isPresent() && ids.isEmpty() ? emptyLists + 1 : 0;
    requests.gaps.mayBeHidden(
        Fact.TRANSACTIONS,
        Optional.of("The producer of an open transaction is not visible")
            .filter(any -> emptyLists > 1));
    Map<String, TransactionDescription> open =
        requests.each(
            Fact.TRANSACTIONS,
            ids,
            asked ->
                admin.describeTransactions(asked, requests.timed(new DescribeTransactionsOptions()))
                    ::description);
    long now = spans.wallClock().toEpochMilli();
    open.forEach(
        (id, transaction) -> {
          long age = now - transaction.transactionStartTimeMs().orElse(now);
          if (transaction.state() == TransactionState.ONGOING && age >= MIN_AGE_MILLIS) {
            spans.end(
                transaction.coordinatorId(),
                spans
                    .consumerGroup()
                    .openTransaction(ClientNames.clean(id), age / 1e3)
                    .transactionTimeout(transaction.transactionTimeoutMs() / 1e3)
                    .partitions(
                        transaction.topicPartitions().stream()
                            .map(TopicPartition::toString)
                            .sorted()
                            .limit(TypedSpan.MAX_LIST_SIZE)
                            .toList()));
          }
        });
  }
}
