/**
 * The registry as immutable records, with its parser and validation. A {@link
 * io.meshspan.codegen.registry.Registry} is always valid: names follow the rules, references
 * resolve, and examples match their types.
 */
package io.meshspan.codegen.registry;
