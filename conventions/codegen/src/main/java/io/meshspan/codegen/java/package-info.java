/**
 * Generates the API's Java sources: a package per family, and a catalogue of all spans. The sources
 * need no further formatting, name the YAML line that they come from, and contain no logic that the
 * hand-written core could hold.
 */
package io.meshspan.codegen.java;
