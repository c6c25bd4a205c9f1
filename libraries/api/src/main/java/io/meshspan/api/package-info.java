/**
 * Typed spans: {@link io.meshspan.api.Meshspan} has a method per component family, and each family
 * a method per operation. The families are generated from the registry into sibling packages.
 */
package io.meshspan.api;
