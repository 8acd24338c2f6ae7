/**
 * A member as a process that is controlled through its standard input, for harnesses that inject
 * machine, disk and network faults.
 */
package io.replistore.raft.fault;
