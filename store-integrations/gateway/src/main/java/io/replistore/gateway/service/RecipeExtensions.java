package io.replistore.gateway.service;

import io.replistore.api.AsyncStore;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.internal.MemberExtensions;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.Pattern;

/** The {@link Extensions} with which recipes and TTLs work on a client as they do on a member. */
public final class RecipeExtensions {
  private static final Pattern MILLIS = Pattern.compile("\\d{1,15}");
  private static final Pattern REVISION = Pattern.compile("\\d{1,18}");

  /** About 4 KiB, half of gRPC's default limit for headers. */
  private static final int AGES_MAX = 200;

  private RecipeExtensions() {}

  /**
   * {@code store}, with its reserve if the caller asks for it. The store decides what may use that.
   */
  public static AsyncStore withReserve(Caller caller, AsyncStore store) {
    return caller.extensions().get(ExtensionNames.RESERVE) != null
        ? MemberExtensions.of(store).withReserve().orElse(store)
        : store;
  }

  /** Whether the caller's puts may have a TTL. */
  public static boolean hasKeyTtls(Caller caller) {
    return caller.extensions().get(ExtensionNames.KEY_TTL) != null;
  }

  /** Replies to the questions that a client attaches to a read-only transaction. */
  public static void reply(Caller caller) {
    Extensions extensions = caller.extensions();
    if (hasKeyTtls(caller)) {
      extensions.reply(ExtensionNames.KEY_TTL, "1");
    }
    MemberExtensions member = MemberExtensions.of(caller.async());
    if (!member.isMember()) {
      return;
    }
    if (extensions.get(ExtensionNames.QUOTA) != null) {
      extensions.reply(ExtensionNames.QUOTA, member.quotaUse().join().encode());
    }
    String after = extensions.get(ExtensionNames.AGES_AFTER);
    if (after != null && REVISION.matcher(after).matches()) {
      extensions.reply(
          ExtensionNames.AGES_AFTER,
          Base64.getEncoder().encodeToString(member.ages(Long.parseLong(after), AGES_MAX)));
    }
    String millis = extensions.get(ExtensionNames.OLDER_THAN);
    if (millis != null && MILLIS.matcher(millis).matches()) {
      extensions.reply(
          ExtensionNames.OLDER_THAN,
          Long.toString(member.newestOlderThan(Duration.ofMillis(Long.parseLong(millis)))));
    }
  }
}
