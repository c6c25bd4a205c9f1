/** Tests of the page's files, and the scripted traces that tests of the page and the APIs share. */
package io.meshspan.backend.page;
