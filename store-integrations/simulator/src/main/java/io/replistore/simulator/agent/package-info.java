/** The Java agent, which rewrites classes so that they call the hooks of the simulator. */
@NullMarked
package io.replistore.simulator.agent;

import org.jspecify.annotations.NullMarked;
