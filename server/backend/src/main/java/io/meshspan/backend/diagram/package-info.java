/** Reads the spans of message diagrams, which {@link io.meshspan.diagram.Diagram} lays out. */
package io.meshspan.backend.diagram;
