package io.meshspan.store.model;

/** How many attributes, events and links of a span its SDK dropped. */
public record Dropped(int attributes, int events, int links) {
  public static final Dropped NOTHING = new Dropped(0, 0, 0);
}
