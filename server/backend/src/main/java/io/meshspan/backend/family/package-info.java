/**
 * The families that a backend knows, and the check of spans against them. The check only reports:
 * it never rejects or changes a span.
 */
package io.meshspan.backend.family;
