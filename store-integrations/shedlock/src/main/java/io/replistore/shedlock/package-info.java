/** A ShedLock provider: {@link io.replistore.shedlock.ReplistoreLockProvider}. */
@NullMarked
package io.replistore.shedlock;

import org.jspecify.annotations.NullMarked;
