/**
 * Descriptions of all spans, for the annotation processor, the interface proxy, tests and tools.
 * The catalogue is generated from the registry, and only loaded when it is used.
 */
package io.meshspan.api.catalog;
