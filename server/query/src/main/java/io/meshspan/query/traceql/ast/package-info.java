/** The syntax tree of TraceQL. Immutable. */
package io.meshspan.query.traceql.ast;
