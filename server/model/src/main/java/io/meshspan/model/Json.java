package io.meshspan.model;

import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Retention;

/**
 * Annotations for records that are responses of the JSON API. Jackson's annotations apply too. Each
 * component is a public field, by these rules:
 *
 * <ul>
 *   <li>{@code isSlow} is named {@code slow}, {@code maxNanos} {@code maxNano}, and {@code trace}
 *       {@code traceId}.
 *   <li>A field that ends in {@code Nano} is a string, since JavaScript would round the number.
 *   <li>An empty {@code Optional} is omitted.
 *   <li>IDs and meshes are strings, and a span is its ID. Enums are in lower case, except for span
 *       kinds.
 * </ul>
 */
public final class Json {
  private Json() {}

  /** A time in epoch nanoseconds: {@code from} is named {@code fromUnixNano}. */
  @Retention(RUNTIME)
  public @interface UnixNano {}

  /** Writes nanoseconds as seconds. */
  @Retention(RUNTIME)
  public @interface Seconds {}

  /** Writes an estimated count as an integer. */
  @Retention(RUNTIME)
  public @interface Rounded {}

  /** Omits an empty string, and the -1 of an absent number. */
  @Retention(RUNTIME)
  public @interface OmitUnknown {}

  /** Writes a map as a list with an object for each entry. */
  @Retention(RUNTIME)
  public @interface Entries {
    /** The name of the key's field. */
    String key();

    /** The name of the value's field. By default, the value's own fields follow the key. */
    String value() default "";
  }
}
