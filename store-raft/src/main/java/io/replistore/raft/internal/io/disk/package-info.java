/**
 * The data directory of a member: its identity, the log, the term and the vote.
 *
 * <ul>
 *   <li>{@link DirectoryDisk} opens the two RocksDB databases, for the state and for the log.
 *   <li>{@code DataDirectory} locks the directory, and records its identity.
 *   <li>{@link NoteFiles} has the small files, and {@code DirectoryVolume} measures the space.
 *   <li>{@code ReportingLogStorage} is the Raft log, and {@code VoteFile} has the term and the
 *       vote.
 * </ul>
 *
 * <p><b>Invariant.</b> An entry or a vote is durable before this member acknowledges it. A member
 * whose directory has lost either must not take part in Raft with that directory.
 */
@NullMarked
package io.replistore.raft.internal.io.disk;

import org.jspecify.annotations.NullMarked;
