/** Generates Java sources, documentation and JSON from the registry. */
package io.meshspan.codegen;
