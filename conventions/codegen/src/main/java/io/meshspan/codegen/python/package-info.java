/** Generates the names of all families for nodes in Python. */
package io.meshspan.codegen.python;
