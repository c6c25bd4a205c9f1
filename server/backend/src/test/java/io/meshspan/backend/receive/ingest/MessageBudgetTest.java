package io.meshspan.backend.receive.ingest;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class MessageBudgetTest {
  @Test
  void logsLeaveRoomForSpans() throws RejectedMessageException {
    MessageBudget budget = new MessageBudget(new ReceiveLimits(80, 80, 100));
    budget.openForOtherSignal().growTo(80);

    assertThatThrownBy(() -> budget.openForOtherSignal().growTo(1))
        .isInstanceOf(RejectedMessageException.class);
    assertThatCode(() -> budget.open().growTo(20)).doesNotThrowAnyException();
  }

  @Test
  void logsPassWhileMostOfTheBudgetIsFree() throws RejectedMessageException {
    MessageBudget budget = new MessageBudget(new ReceiveLimits(10, 10, 100));
    budget.open().growTo(10);

    assertThatCode(() -> budget.openForOtherSignal().growTo(10)).doesNotThrowAnyException();
  }
}
