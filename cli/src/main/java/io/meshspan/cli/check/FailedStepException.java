package io.meshspan.cli.check;

/** A failed step of a check. The message gives the reason and what to do. */
final class FailedStepException extends Exception {
  private final String step;

  FailedStepException(String step, String text) {
    super(text);
    this.step = step;
  }

  CheckStep toStep() {
    return new CheckStep(step, CheckStep.State.FAILED, getMessage());
  }
}
