/** Text files as editors, shells and exporters save them. Knows no format above characters. */
package io.meshspan.log.text;
