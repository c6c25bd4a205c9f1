/** Tests of parameter parsing. */
package io.meshspan.backend.api.parameters;
