/** Evaluates the syntax tree on one trace. Each operator takes linear time. */
package io.meshspan.query.traceql.evaluate;
