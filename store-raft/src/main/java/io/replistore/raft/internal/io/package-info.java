/** The network, the disk and the Raft node on top of them. */
@NullMarked
package io.replistore.raft.internal.io;

import org.jspecify.annotations.NullMarked;
