/** Programs in the documentation; {@code ExamplesTest} and {@code FamilyGuidesTest} run them. */
package io.meshspan.examples;
