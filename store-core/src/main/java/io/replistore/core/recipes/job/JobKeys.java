package io.replistore.core.recipes.job;

import io.replistore.api.Bytes;
import io.replistore.core.recipes.session.RecipeKeys;
import java.time.Instant;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The IDs and keys of scheduled jobs.
 *
 * <pre>
 * /coordination/job/election:NAME:Class.method/00000       a {@link JobRecord}; also group:NAME:...
 * /coordination/job/election:NAME:Class.method/rerun/DUE   a {@link RerunRequest}; no value
 * /coordination/job/election:NAME:Class.method/dismissed/FROM-TO   a {@link Dismissal}; no value
 * </pre>
 */
public final class JobKeys {
  static final Pattern ID =
      Pattern.compile("(?:election|(?<group>group)):(?<scope>.+):(?<name>[^:]+)", Pattern.DOTALL);
  static final Pattern KEY =
      Pattern.compile(
          "/coordination/job/[^/]+/(?:(?<partition>\\d{5})|rerun/(?<due>\\d{1,18})"
              + "|dismissed/(?<from>\\d{1,18})-(?<to>\\d{1,18}))");

  private JobKeys() {}

  public static String id(boolean isPartitioned, String scope, String name) {
    return (isPartitioned ? "group:" : "election:") + scope + ":" + name;
  }

  public static Bytes record(RecipeKeys job, int partition) {
    return job.key(String.format(Locale.ROOT, "%05d", partition));
  }

  public static RecipeKeys requests(RecipeKeys job) {
    return job.inner("rerun");
  }

  static Bytes request(RecipeKeys job, Instant due) {
    return requests(job).key(Times.text(due));
  }

  static Bytes dismissal(RecipeKeys job, long from, long to) {
    return job.inner("dismissed").key(from + "-" + to);
  }
}
