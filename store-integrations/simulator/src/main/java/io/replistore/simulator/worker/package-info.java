/**
 * Runs the seeds of a test in worker JVMs. The agent and its JVM options would slow down other
 * tests, and a run that crashes or hangs must not take them along.
 */
@NullMarked
package io.replistore.simulator.worker;

import org.jspecify.annotations.NullMarked;
