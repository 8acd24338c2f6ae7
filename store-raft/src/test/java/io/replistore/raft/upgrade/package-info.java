/**
 * Data written by released versions opens in this version. {@code resources/released} holds the
 * data of a cluster of each of them, written by {@link io.replistore.raft.upgrade.ReleasedData}.
 * {@link io.replistore.raft.upgrade.Application} checks the other direction too, during a rollback.
 */
package io.replistore.raft.upgrade;
