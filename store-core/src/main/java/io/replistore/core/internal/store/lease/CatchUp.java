package io.replistore.core.internal.store.lease;

import io.replistore.core.internal.store.command.Command;

/**
 * A log entry that advances the replicated clock by the time for which slow commits have stopped
 * it. No other entry may get its time until this one has been passed to the log.
 *
 * @param command moves the deadlines that were set while the clock lagged
 * @param time the time without the lag
 */
public record CatchUp(Command command, EntryTime time) {}
