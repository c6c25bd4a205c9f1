/**
 * The process of a node: parses options, creates and connects all components, starts their tasks,
 * and prints a status every second. The only package that knows all others.
 */
package io.meshspan.mesh.node;
