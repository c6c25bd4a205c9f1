/**
 * Spans and traces as immutable values, and the rules that merge the fragments of a span. Ids are
 * longs here and hexadecimal text outside.
 */
package io.meshspan.store.model;
