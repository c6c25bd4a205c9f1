package io.meshspan.mesh.federation;

import io.meshspan.mesh.learning.Vector;

/** The messages between aggregator and clients, as one line of text each. */
sealed interface FederationMessage {
  String text();

  /** To a client: a round starts. */
  record Invitation(long round) implements FederationMessage {
    @Override
    public String text() {
      return "round " + round;
    }
  }

  /** To the aggregator: requests the model of a round. */
  record ModelRequest(long number, long round) implements FederationMessage {
    @Override
    public String text() {
      return "get " + number + " " + round;
    }
  }

  /** To the aggregator: the trained model. */
  record Upload(long number, ModelUpdate update) implements FederationMessage {
    @Override
    public String text() {
      String weights = GlobalModel.text(update.weights());
      return "update " + number + " " + update.round() + " " + update.examples() + " " + weights;
    }
  }

  /** To an aggregator whose model is outdated: the latest model. */
  record NewerModel(GlobalModel model) implements FederationMessage {
    @Override
    public String text() {
      return "newer " + model.text();
    }
  }

  /** To a client: the answer to the request with the same number. */
  sealed interface Answer extends FederationMessage {
    long number();
  }

  record Model(long number, GlobalModel model) implements Answer {
    @Override
    public String text() {
      return "model " + number + " " + model.text();
    }
  }

  /** The update was accepted. */
  record Accepted(long number) implements Answer {
    @Override
    public String text() {
      return "accepted " + number;
    }
  }

  /** The request was rejected. */
  record Refused(long number, String reason) implements Answer {
    @Override
    public String text() {
      return "refused " + number + " " + reason;
    }
  }

  /**
   * Parses the result of {@link #text()}.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  static FederationMessage parse(String text) {
    String[] words = text.split(" ", 5);
    if (words.length < 2) {
      throw new IllegalArgumentException("a message must have a type and a number");
    }
    String after = text.substring(words[0].length() + 1);
    if (words[0].equals("newer")) {
      return new NewerModel(GlobalModel.parse(after));
    }
    long number = Long.parseLong(words[1]);
    String rest = after.substring(words[1].length()).stripLeading();
    return switch (words[0]) {
      case "round" -> new Invitation(number);
      case "get" -> new ModelRequest(number, Long.parseLong(rest));
      case "model" -> new Model(number, GlobalModel.parse(rest));
      case "accepted" -> new Accepted(number);
      case "refused" -> new Refused(number, rest);
      case "update" -> new Upload(number, update(rest));
      default -> throw new IllegalArgumentException("unknown message type " + words[0]);
    };
  }

  private static ModelUpdate update(String text) {
    String[] words = text.split(" ", -1);
    if (words.length != 3) {
      throw new IllegalArgumentException("an update must have a round, a count and weights");
    }
    Vector weights = GlobalModel.weights(words[2]);
    return new ModelUpdate(Long.parseLong(words[0]), weights, Integer.parseInt(words[1]));
  }
}
