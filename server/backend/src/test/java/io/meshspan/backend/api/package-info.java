/** Tests of the APIs. */
package io.meshspan.backend.api;
