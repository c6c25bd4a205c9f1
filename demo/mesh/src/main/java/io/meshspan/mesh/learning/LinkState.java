package io.meshspan.mesh.learning;

/**
 * The state of a link, as a model gets it. Inputs and predictions are in units of the link's
 * spread, so that a model fits fast and slow links.
 *
 * @param averageMillis smoothed round-trip time: the forecast without a model
 * @param spreadMillis how much the round-trip time varies, more than 0
 */
record LinkState(Vector input, double averageMillis, double spreadMillis) {
  private static final double TOLERANCE_SHARE = 0.15;
  private static final double TOLERANCE_MILLIS = 0.5;

  private static final double MIN_MILLIS = 0.05;

  /** The round-trip time that a model predicts. */
  double forecast(LinearModel model) {
    return Math.max(MIN_MILLIS, averageMillis + spreadMillis * model.predict(input));
  }

  /** The training example for the actual round-trip time. */
  TrainingExample example(double millis) {
    double tolerance = Math.max(TOLERANCE_MILLIS, TOLERANCE_SHARE * millis);
    return new TrainingExample(
        input, (millis - averageMillis) / spreadMillis, tolerance / spreadMillis);
  }
}
