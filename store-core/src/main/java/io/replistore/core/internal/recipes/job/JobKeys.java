package io.replistore.core.internal.recipes.job;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.kv.Compare;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The IDs and keys of scheduled jobs.
 *
 * <pre>
 * /coordination/job/election:NAME:Class.method/00000       a {@link JobRecord}; also group:NAME:...
 * /coordination/job/election:NAME:Class.method/origin      a {@link JobRecord}; see {@link #origin}
 * /coordination/job/election:NAME:Class.method/rerun/DUE   a {@link RerunRequest}; no value
 * /coordination/job/election:NAME:Class.method/dismissed/FROM-TO   a {@link Dismissal}; no value
 * </pre>
 */
public final class JobKeys {
  static final Pattern ID =
      Pattern.compile("(?:election|(?<group>group)):(?<scope>.+):(?<name>[^:]+)", Pattern.DOTALL);
  static final Pattern KEY =
      Pattern.compile(
          "/coordination/job/[^/]+/(?:(?<partition>\\d{5})|(?<origin>origin)|rerun/(?<due>\\d{1,18})"
              + "|dismissed/(?<from>\\d{1,18})-(?<to>\\d{1,18}))");

  private static final Pattern ANY_RECORD =
      Pattern.compile(RecipeKind.JOB.anyName() + "/(?:\\d{5}|origin)\\z");

  private JobKeys() {}

  /** Whether {@code key} is that of a record or an origin, in any namespace. */
  public static boolean isRecord(String key) {
    return ANY_RECORD.matcher(key).find();
  }

  public static String id(boolean isPartitioned, String scope, String name) {
    return (isPartitioned ? "group:" : "election:") + scope + ":" + name;
  }

  /** Whether {@code job} has the election or group of a plain job, which no other job shares. */
  public static boolean isPlain(JobSummary job) {
    String scope = job.scope();
    return scope.startsWith("job:")
        && scope.substring("job:".length()).replace(':', '_').equals(job.name());
  }

  public static Bytes record(RecipeKeys job, int partition) {
    return job.key(String.format(Locale.ROOT, "%05d", partition));
  }

  /**
   * The record from which each partition starts after the number of partitions has changed. It
   * supersedes all earlier records.
   */
  public static Bytes origin(RecipeKeys job) {
    return job.key("origin");
  }

  /** Holds unless a key in {@code range} has been written since {@code found} was read there. */
  public static Compare isUnchanged(KeyRange range, List<KeyValue> found) {
    long newest = found.stream().mapToLong(key -> key.modRevision().value()).max().orElse(0);
    return Compare.modRevision(range).isLessThan(newest + 1);
  }

  public static RecipeKeys requests(RecipeKeys job) {
    return job.inner("rerun");
  }

  public static Bytes request(RecipeKeys job, Instant due) {
    return requests(job).key(Times.text(due));
  }

  static Bytes dismissal(RecipeKeys job, long from, long to) {
    return job.inner("dismissed").key(from + "-" + to);
  }
}
