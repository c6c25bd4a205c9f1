/** Generates the reference pages of the documentation. */
package io.meshspan.codegen.docs;
