/** Generates Java sources, documentation and JSON from the registry. Runs at build time only. */
package io.meshspan.codegen;
