/**
 * The words and traits of the traced systems, generated from each {@code system.yaml}. The server
 * looks them up here, and names no system itself.
 */
package io.meshspan.model.systems;
