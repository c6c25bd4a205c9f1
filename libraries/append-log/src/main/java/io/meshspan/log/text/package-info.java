/** Encodings of users' text files and terminals. Knows no format above characters. */
package io.meshspan.log.text;
