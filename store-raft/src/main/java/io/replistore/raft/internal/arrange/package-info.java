/**
 * The autopilot's rules for choosing voters, free of threads, clocks and messages. {@code Arranger}
 * decides the next step; {@code LeaderWatch} tracks what the leader has observed.
 */
@NullMarked
package io.replistore.raft.internal.arrange;

import org.jspecify.annotations.NullMarked;
