/** The data path: writes, reads and leases, from the request to the snapshot. */
@NullMarked
package io.replistore.raft.internal.data;

import org.jspecify.annotations.NullMarked;
