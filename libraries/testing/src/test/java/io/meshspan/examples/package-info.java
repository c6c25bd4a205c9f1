/** The example of docs/testing.md: a test and the tested code. */
package io.meshspan.examples;
