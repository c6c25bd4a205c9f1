package io.meshspan.query;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The number of spans and errors of a family. */
public record FamilyCount(
    String name, @JsonProperty("spanCount") long spans, @JsonProperty("errorCount") long errors) {
  FamilyCount plus(FamilyCount more) {
    return new FamilyCount(name, spans + more.spans, errors + more.errors);
  }

  /** The error rate, from 0 to 1. */
  @JsonProperty
  public double errorShare() {
    return spans == 0 ? 0 : (double) errors / spans;
  }
}
