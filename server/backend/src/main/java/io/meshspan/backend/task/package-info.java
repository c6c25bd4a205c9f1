/** The clocks and background threads of the diagnosis and its alerts. */
package io.meshspan.backend.task;
