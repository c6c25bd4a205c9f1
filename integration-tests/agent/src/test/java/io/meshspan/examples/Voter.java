package io.meshspan.examples;

import io.opentelemetry.api.GlobalOpenTelemetry;
import java.io.IOException;
import java.util.logging.Logger;

/** Records a span and a warning about the person in its argument, and ends at the next input. */
public final class Voter {
  private Voter() {}

  public static void main(String[] arguments) throws IOException {
    GlobalOpenTelemetry.getTracer("voter")
        .spanBuilder("vote")
        .setAttribute("dao.voter", arguments[0])
        .setAttribute("customer.id", arguments[0])
        .setAttribute("card.number", arguments[0])
        .startSpan()
        .end();
    Logger.getLogger("voter").warning("No ballot is left for " + arguments[0]);
    var unused = System.in.read();
  }
}
