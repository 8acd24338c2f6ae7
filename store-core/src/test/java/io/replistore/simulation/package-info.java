/**
 * Deterministic simulation of several members on a log whose entries are committed by definition.
 * The simulation controls the clock, the disks and the threads, and one seed determines one run.
 */
package io.replistore.simulation;
