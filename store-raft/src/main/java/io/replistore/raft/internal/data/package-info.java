/**
 * The data path: writes, reads and leases, from the request to the snapshot. {@link
 * RequestServices} is the engine's entry point: its proposer, read barrier and lease authority.
 */
@NullMarked
package io.replistore.raft.internal.data;

import org.jspecify.annotations.NullMarked;
