/** Programs that the agent's build runs. No agent jar contains them. */
package io.meshspan.agent.packager;
