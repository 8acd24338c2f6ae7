package io.replistore.raft.internal.common.context;

import io.replistore.api.error.StoreException;

/**
 * Why a command cannot be proposed now. If that {@code isTemporary}, the command waits until its
 * timeout.
 */
public record WriteObstacle(StoreException rejection, boolean isTemporary) {}
