package io.meshspan.api.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a parameter of a {@link Traced} method as an attribute of its span. Its value is validated
 * like any other: it is omitted and counted if it is missing or out of range.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface SpanAttribute {
  /**
   * The attribute's name: one that the span declares, such as {@code raft.term}, or one of your own
   * outside of the family's namespace. By default the parameter must have the name of the
   * attribute's setter, for example {@code term}; {@code Meshspan.traced} then needs classes that
   * were compiled with {@code -parameters}.
   */
  String value() default "";
}
