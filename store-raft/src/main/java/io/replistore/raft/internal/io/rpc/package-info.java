/** Sends and dispatches the messages between members, both Raft's and our own. */
@NullMarked
package io.replistore.raft.internal.io.rpc;

import org.jspecify.annotations.NullMarked;
