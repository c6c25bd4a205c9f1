/** The outcome and the operation of a span. No other package reads status codes or routes. */
package io.meshspan.model.requests;
