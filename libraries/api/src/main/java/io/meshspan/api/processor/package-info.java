/**
 * The annotation processor for {@code @Traced}. Reports unknown spans, missing or unknown
 * attributes and wrong types as errors, and asynchronous results that the span does not cover as
 * notes. Generates no code, only a list of the annotated classes.
 */
package io.meshspan.api.processor;
