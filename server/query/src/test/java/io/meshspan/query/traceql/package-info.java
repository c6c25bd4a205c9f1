/** Evaluates queries on small traces. */
package io.meshspan.query.traceql;
