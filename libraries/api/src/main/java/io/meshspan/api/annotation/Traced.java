package io.meshspan.api.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Records each call of the method as a span. Exceptions are recorded and rethrown. If the method
 * returns a {@code CompletionStage}, the span ends when the stage completes. It does not wait for
 * other asynchronous results, such as {@code Future} or {@code Mono}; the compiler reports those.
 *
 * <pre>{@code
 * @Traced("raft.leader_election")
 * ElectionResult elect(@SpanAttribute("raft.term") long term,
 *                      @SpanAttribute("raft.candidate.id") String candidate);
 * }</pre>
 *
 * <p>All required attributes must be parameters. The annotation processor checks this at compile
 * time, {@code Meshspan.traced} at run time.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Traced {
  /**
   * The span's name. With the prefix of a built-in family or of your own, it must be one of that
   * family's spans, such as {@code raft.leader_election}. Any other name gives a plain span.
   */
  String value();
}
