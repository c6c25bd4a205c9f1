/** Tests of the backend over its ports, with real clients. */
package io.meshspan.backend;
