/** Programs that the build runs. They are among the tests, so that no jar contains them. */
package io.meshspan.agent.build;
