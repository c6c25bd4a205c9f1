/**
 * {@code meshspan demo}, {@code node}, {@code identity} and {@code fault}: the processes of the
 * reference mesh and of Kafka, and fault injection.
 */
package io.meshspan.demo.launcher;
