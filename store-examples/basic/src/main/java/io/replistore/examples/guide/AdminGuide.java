package io.replistore.examples.guide;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;

/** The snippets of docs/reference/admin.md, and of an operator in docs/guide/configuration.md. */
public final class AdminGuide {
  private AdminGuide() {}

  /** Takes the lock "invoices" from its holder; false if that holder has released it meanwhile. */
  public static boolean releaseInvoices(ReplicatedStore store) {
    Admin admin = store.coordination().admin(o -> o.user("ann"));
    LockStatus stuck = admin.lock(LockKind.LOCK, "invoices").orElseThrow();
    LockStatus.Contender holder = stuck.holders().get(0);
    System.out.println(holder.instance() + " has held it for " + stuck.heldFor());
    return admin.release(LockKind.LOCK, "invoices", holder.token());
  }

  /** Lowers the rate, unless a colleague changes the configuration first. */
  public static Revision lowerRate(ReplicatedStore store) {
    Admin admin = store.coordination().admin(o -> o.user("ann"));
    ConfigVersion<ConfigValues> seen = admin.values("/config/");
    System.out.println("rate: " + seen.value().text("rate", "not set"));
    return admin.change("/config/", seen.revision(), edit -> edit.put("rate", "50"));
  }
}
