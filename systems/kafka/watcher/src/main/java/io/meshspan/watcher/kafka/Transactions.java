package io.meshspan.watcher.kafka;

import io.meshspan.api.core.TypedSpan;
import io.meshspan.instrumentation.common.server.ClientNames;
import java.util.List;
import java.util.Map;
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
  private int emptyLists;

  Transactions(Admin admin, Requests requests) {
    this.admin = admin;
    this.requests = requests;
  }

  /** Call it while a transaction blocks some partition. */
  void report(BrokerSpans spans) {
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
    if (emptyLists > 1) {
      requests.gaps.mayBeHidden(
          Fact.TRANSACTIONS, "The producer of an open transaction is not visible");
    }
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
