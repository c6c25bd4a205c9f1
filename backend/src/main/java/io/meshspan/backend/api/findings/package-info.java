/** The findings of the diagnosis over HTTP; {@code docs/diagnosis.md} describes the routes. */
package io.meshspan.backend.api.findings;
