/** Services, their operations and what they call, with what is usual for each. */
package io.meshspan.diagnosis.requests.graph;
