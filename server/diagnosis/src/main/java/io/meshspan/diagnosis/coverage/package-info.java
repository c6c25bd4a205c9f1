/** What the diagnosis watches, and what it does not. */
package io.meshspan.diagnosis.coverage;
