/** Lexer, parsers and type checker of TraceQL. */
package io.meshspan.query.traceql.parse;
