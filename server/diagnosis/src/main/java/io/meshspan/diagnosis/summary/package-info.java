/** The result of a diagnosis as one JSON document, the same for a backend and for files. */
package io.meshspan.diagnosis.summary;
