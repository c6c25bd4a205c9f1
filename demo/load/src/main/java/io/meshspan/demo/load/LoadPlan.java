package io.meshspan.demo.load;

import io.meshspan.demo.load.mesh.Family;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The options of a load test.
 *
 * @param rate spans a second
 * @param maxSpans ends the run with the trace that reaches this number
 * @param spool directory for spans that the backend does not accept; empty to keep them in memory
 */
record LoadPlan(
    OtlpTarget target,
    int rate,
    Duration runTime,
    long maxSpans,
    Set<Family> families,
    int nodes,
    long seed,
    Optional<Path> spool) {}
