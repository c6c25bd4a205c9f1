/** Utilities that the other packages share. */
package io.meshspan.diagnosis.support;
