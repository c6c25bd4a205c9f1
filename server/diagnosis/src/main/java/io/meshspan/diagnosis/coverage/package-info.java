/** What the diagnosis monitors, and where it has gaps. */
package io.meshspan.diagnosis.coverage;
