/** Tracing that Spring Boot 4 configures and 3.5 does not. */
package io.meshspan.spring.boot3;
