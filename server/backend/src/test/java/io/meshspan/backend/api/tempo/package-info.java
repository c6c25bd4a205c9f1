/** Compares Tempo's API with the responses of a real Tempo. */
package io.meshspan.backend.api.tempo;
