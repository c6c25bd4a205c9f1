/** Generates {@code registry.json}, from which the backend and its page describe spans. */
package io.meshspan.codegen.json;
