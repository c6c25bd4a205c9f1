package io.meshspan.instrumentation.web3j;

import io.meshspan.api.ledger.TransactionOutcome;
import io.meshspan.api.ledger.TransactionRejection;
import io.meshspan.api.ledger.TransactionSubmissionSpan;
import io.meshspan.api.propagation.TraceContext;
import io.opentelemetry.api.trace.Span;
import java.util.Locale;

/** Records {@code ledger.transaction_submit}, and remembers the transaction for its receipt. */
final class Submission implements Exchange {
  private final Endpoint endpoint;
  private final TransactionFields fields;
  private final String sender;
  private final Account account;
  private final ContractCall call;
  private final TransactionSubmissionSpan span;
  private final TraceContext parent;
  private final long sentAt;

  Submission(Endpoint endpoint, TransactionFields fields) {
    this.endpoint = endpoint;
    this.fields = fields;
    sender = fields.sender() == null ? null : fields.sender().toLowerCase(Locale.ROOT);
    sentAt = endpoint.nanoTime.getAsLong();
    // Without both, the transaction has no known relation to others.
    account = sender == null || fields.nonce() < 0 ? new Account() : endpoint.account(sender);
    account.sending(
        fields.nonce(),
        fields.signed() == null ? fields.hashCode() : fields.signed().fingerprint(),
        sentAt);
    Accounts.onSending(account);
    span = endpoint.meshspan.ledger().detached().transactionSubmission();
    TraceContext current = TraceContext.current();
    parent = current.isPresent() ? current : span.trace();
    call = ContractCall.of(endpoint, fields, parent);
  }

  @Override
  public Span span() {
    return span.span();
  }

  @Override
  public void end(Reply reply) {
    try (span) {
      String id =
          reply.result() instanceof String hash
              ? hash
              : fields.signed() == null ? null : fields.signed().hash();
      // Hardhat executes at once, and reports a revert as an error that has the hash.
      boolean isExecuted = Revert.isIn(reply) && reply.data().contains("txHash");
      TransactionRejection rejection = isExecuted ? null : Rejections.of(reply);
      var attempt = new Account.Attempt(fields.nonce(), id, fields.fee(), rejection, span.trace());
      var sent =
          new SentTransaction(
              endpoint, account, attempt, sender, fields.chainId(), call, parent, sentAt);
      sent.describe(span);
      if (id != null) {
        span.transactionId(id);
        if (rejection == null && !isExecuted) { // also after a timeout: the node may have it
          sent.remember();
        }
      }
      if (reply.result() == null && reply.error() == null) {
        span.failedWithoutMessage(reply.thrown());
        return;
      }
      account.answered(attempt);
      if (rejection != null) {
        rejected(rejection, reply.error().getCode());
      } else {
        span.outcome(isExecuted ? TransactionOutcome.REVERTED : TransactionOutcome.PENDING);
      }
      if (call != null) {
        call.submitted(rejection, reply, fields.callData());
      }
    }
  }

  private void rejected(TransactionRejection rejection, int code) {
    span.outcome(TransactionOutcome.REJECTED)
        .rejection(rejection)
        .failed(Rejections.text(rejection));
    span.attribute(Reply.STATUS_CODE, String.valueOf(code));
    if (rejection == TransactionRejection.NONCE_IN_USE) {
      span.nonceThreads(account.threads(fields.nonce()));
    }
  }
}
