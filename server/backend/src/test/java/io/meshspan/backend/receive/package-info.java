/** Tests of the receivers. */
package io.meshspan.backend.receive;
