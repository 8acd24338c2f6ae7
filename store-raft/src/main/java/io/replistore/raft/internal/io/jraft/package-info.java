/** The Raft node and the code that runs it safely. Most code that depends on jraft is here. */
@NullMarked
package io.replistore.raft.internal.io.jraft;

import org.jspecify.annotations.NullMarked;
