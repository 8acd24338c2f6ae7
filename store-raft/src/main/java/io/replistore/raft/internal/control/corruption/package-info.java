/** The corruption check: members compare hashes of their data, and a differing minority stops. */
@NullMarked
package io.replistore.raft.internal.control.corruption;

import org.jspecify.annotations.NullMarked;
