/**
 * State that all components of a member share: membership, leadership, time, and access to the Raft
 * node and to peers. This package depends on none of those components.
 */
@NullMarked
package io.replistore.raft.internal.common.context;

import org.jspecify.annotations.NullMarked;
