/**
 * How a member starts: whether it bootstraps a cluster or joins one, and the guard against a second
 * bootstrap.
 */
@NullMarked
package io.replistore.raft.internal.control.bootstrap;

import org.jspecify.annotations.NullMarked;
