/** Puts the spans of each request together, measures it, and lets it vote. */
package io.meshspan.diagnosis.requests.measure;
