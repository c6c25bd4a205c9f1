/**
 * Spans by annotation: {@link io.meshspan.api.annotation.Traced} on a method, {@link
 * io.meshspan.api.annotation.SpanAttribute} on its parameters. The annotation processor in this jar
 * checks them at compile time; {@code Meshspan.traced}, the agent or Spring record the spans.
 */
package io.meshspan.api.annotation;
