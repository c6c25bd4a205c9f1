package io.meshspan.api.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Records each call of the method as a span of the registry. Exceptions are recorded and rethrown.
 * If the method returns a {@code CompletionStage}, the span ends when the stage completes. It does
 * not wait for other asynchronous results, such as {@code Future} or {@code Mono}; the compiler
 * reports those.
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
  /** The span's name in the registry, for example {@code raft.leader_election}. */
  String value();
}
