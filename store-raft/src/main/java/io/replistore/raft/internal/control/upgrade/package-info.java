/** The rollback window: when an upgraded cluster switches to the format of this release. */
@NullMarked
package io.replistore.raft.internal.control.upgrade;

import org.jspecify.annotations.NullMarked;
