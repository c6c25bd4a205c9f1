/**
 * Generates the spans of a simulated mesh, without network or backend. Entry point: {@link
 * io.meshspan.demo.load.mesh.SyntheticMesh}. {@code …Scenarios} create the spans of a family,
 * {@code ScenarioMix} has their frequencies. Performance matters: benchmarks generate ten million
 * spans.
 */
package io.meshspan.demo.load.mesh;
