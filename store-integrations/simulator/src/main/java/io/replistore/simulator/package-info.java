/**
 * Deterministic simulation of a cluster and its application: {@link
 * io.replistore.simulator.Simulated}.
 */
@NullMarked
package io.replistore.simulator;

import org.jspecify.annotations.NullMarked;
