/** Pekko applications that the tests run. */
package io.meshspan.examples;
