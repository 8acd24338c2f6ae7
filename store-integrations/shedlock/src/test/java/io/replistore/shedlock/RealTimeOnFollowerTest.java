package io.replistore.shedlock;

import net.javacrumbs.shedlock.core.ExtensibleLockProvider;

class RealTimeOnFollowerTest extends RealTimeContract {
  @Override
  protected ExtensibleLockProvider getLockProvider() {
    return new ReplistoreLockProvider(follower);
  }
}
