/** Answers for spans from files, without a running backend. */
package io.meshspan.backend.recorded;
