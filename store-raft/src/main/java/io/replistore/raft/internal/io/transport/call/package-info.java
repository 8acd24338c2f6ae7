/** Requests and responses with deadlines, over the connections of any network. */
@NullMarked
package io.replistore.raft.internal.io.transport.call;

import org.jspecify.annotations.NullMarked;
