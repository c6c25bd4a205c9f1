/**
 * Removes sensitive values from ended spans before they are exported: the attributes that the
 * registry or a setting marks as sensitive, and their values wherever else the same span contains
 * them. With strict privacy, {@code StrictFilter} then keeps only what an allow list has. Works on
 * {@code SpanData} of any span engine.
 *
 * <p>Hot path: {@code Redactor.redacted} for a span without sensitive attributes, which is returned
 * as it is.
 */
package io.meshspan.sdk.redaction;
