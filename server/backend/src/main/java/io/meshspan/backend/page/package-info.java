/**
 * The page in the browser. Serves its static files and Lit from WebJars, under a
 * Content-Security-Policy that allows no other scripts.
 *
 * <p>It does not depend on the store or on queries: {@code api.js} requests all data. No response
 * contains text from a request.
 */
package io.meshspan.backend.page;
