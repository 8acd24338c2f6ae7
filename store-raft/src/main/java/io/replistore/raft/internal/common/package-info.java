/** What the data path, the control plane and the I/O all read. It depends on none of them. */
@NullMarked
package io.replistore.raft.internal.common;

import org.jspecify.annotations.NullMarked;
