/** Small tools that the model of nodes and the rules share. */
package io.meshspan.diagnosis.support;
