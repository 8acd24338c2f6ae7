package io.replistore.core.internal.recipes.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ClaimedItem;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.PartitionGroupStatus;
import io.replistore.api.admin.Problem;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.admin.QueueStatus;
import io.replistore.api.admin.Usage;
import io.replistore.api.cluster.ClusterHealth;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.Role;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.error.RequestException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.AdminOutcome;
import io.replistore.api.internal.NamespaceAdmins;
import io.replistore.api.internal.ProblemCheck;
import io.replistore.api.internal.job.JobDelays;
import io.replistore.api.kv.RangeOptions;
import io.replistore.core.internal.recipes.admin.AdminScope;
import io.replistore.core.internal.recipes.admin.NamespaceSearch;
import io.replistore.core.internal.recipes.config.ConfigAdmin;
import io.replistore.core.internal.recipes.config.OpenConfigViews;
import io.replistore.core.internal.recipes.job.JobAdmin;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.ownership.DeclaredJobs;
import io.replistore.core.internal.recipes.job.ownership.JobScope;
import io.replistore.core.internal.recipes.job.schedule.InstanceStates;
import io.replistore.core.internal.recipes.lock.LockAdmin;
import io.replistore.core.internal.recipes.partition.PartitionAdmin;
import io.replistore.core.internal.recipes.queue.QueueAdmin;
import io.replistore.core.internal.recipes.runtime.BlockedRecipes;
import io.replistore.core.internal.recipes.usage.UsageAdmin;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Passes each call to the package of its recipe, which alone knows its keys. */
record StoreAdmin(ReplicatedStore store, AdminScope scope)
    implements Admin, ProblemCheck.Facts, AdminOutcome.ConfigWriter {
  /** The keys that are UTF-8, which a gateway's reserved keys are not. */
  private static final KeyRange ALL_KEYS =
      KeyRange.closedOpen(Bytes.of((byte) 0), Bytes.of((byte) 0xff));

  @Override
  public List<Problem> problems() {
    List<Problem> health =
        health(); // This may wait for members, which must not use up the check's time.
    ProblemCheck check = new ProblemCheck(now(), revision -> Optional.of(scope.ageOf(revision)));
    check.add(health);
    check.attempt("usage", () -> check.add(QuotaProblems.of(store)));
    checkRecipes(check, this, "");
    // A configuration that was never valid may have no history, so only its view reveals it.
    Set<Bytes> namespaces =
        new TreeSet<>(OpenConfigViews.of(scope.sessions()).namespacesIn(scope.store()));
    check.attempt(
        "namespaces",
        () -> {
          if (!search(check, namespaces)) {
            namespaces.addAll(UsedNamespaces.of(scope.sessions()).inside(scope.store().prefix()));
          }
        });
    int checked = 0;
    for (Bytes namespace : namespaces) {
      if (checked == UsedNamespaces.CHECKED_MAX || !check.hasTime()) {
        check.truncated(
            "namespaces", "there are more than " + checked + "; pass a namespace to check it");
        break;
      }
      checkRecipes(check, NamespaceAdmins.of(store, namespace, scope.options()), namespace.utf8());
      checked++;
    }
    return check.problems();
  }

  private static void checkRecipes(ProblemCheck check, Admin admin, String namespace) {
    check.recipes(
        new ProblemCheck.Lists(
            admin::jobs,
            admin::partitionGroups,
            admin::configurations,
            admin::queues,
            admin::locks),
        admin instanceof ProblemCheck.Facts known ? known : new ProblemCheck.Facts() {},
        namespace);
  }

  private List<Problem> health() {
    try {
      if (store.status().role() == Role.CLIENT) {
        awaitFirstContact();
      }
      StoreStatus status = store.status();
      Optional<ClusterHealth> cluster =
          status.role() == Role.CLIENT ? Optional.empty() : Optional.of(store.cluster().health());
      BlockedRecipes blocked = scope.sessions().context().blocked();
      boolean readsAllKeys = scope.store().prefix().isEmpty() && scope.mayRead(ALL_KEYS);
      return new HealthProblems(
              store.cluster().self(),
              blocked.withoutCauses(store.cluster()::localHealth),
              status.alarms(),
              blocked.names(),
              readsAllKeys,
              cluster)
          .list();
    } catch (StoreClosedException e) {
      return List.of(); // Each of the other checks reports it.
    }
  }

  /** A new client is not ready because it is still connecting, which is no problem yet. */
  private void awaitFirstContact() {
    List<MemberHealth> endpoints = store.cluster().health().members();
    if (endpoints.isEmpty() || endpoints.stream().anyMatch(one -> one.lastError().isEmpty())) {
      try {
        store.cluster().awaitReady(scope.sessions().context().requestTimeout());
      } catch (UnavailableException e) {
        // The client's health has the reason.
      }
    }
  }

  /** Returns whether all namespaces were found. */
  private boolean search(ProblemCheck check, Set<Bytes> namespaces) {
    // For each read of a client, the server would count all keys of the range.
    boolean isComplete =
        store.status().role() != Role.CLIENT
            && new NamespaceSearch(scope, namespaces::add).run(check::hasTime);
    if (!isComplete) {
      check.truncated(
          "keys",
          "namespaces that only other instances use may be missing; ask those, or pass the namespace");
    }
    return isComplete;
  }

  private Instant now() {
    return Instant.ofEpochMilli(scope.sessions().context().ticker().epochMillis());
  }

  @Override
  public boolean isLeadership(LockStatus lock) {
    return new LockAdmin(scope, lock.kind()).isLeadership(lock);
  }

  @Override
  public boolean wasUnowned(PartitionGroupStatus group, Duration age) {
    return new PartitionAdmin(scope).wasUnowned(group.name(), age);
  }

  @Override
  public boolean wasUnread(ConfigStatus configuration, Duration age) {
    return new ConfigAdmin(scope).wasUnread(configuration, age);
  }

  @Override
  public boolean isScheduled(JobSummary job) {
    try {
      return isDeclaredHere(job) || !scope.firstKeys(ownersOf(job).candidates(), 1).isEmpty();
    } catch (RequestException e) {
      return true; // A client may have no access to the candidates.
    }
  }

  /**
   * Under Spring, the candidates may be there for other jobs. Then none of them has adopted an
   * overdue one.
   */
  private boolean isInUse(JobSummary job, Set<Long> tokens) {
    if (JobKeys.isPlain(job)) {
      return isDeclaredHere(job)
          || !scope
              .store()
              .kv()
              .range(ownersOf(job).candidates(), o -> o.limit(1))
              .keyValues()
              .isEmpty();
    }
    if (InstanceStates.isSwitchedOffOnAny(scope.store(), job.id(), now())) {
      return true;
    }
    if (isDeclaredHere(job) || JobDelays.overdueSince(job, now()).isEmpty()) {
      return isScheduled(job);
    }
    return scope.store().kv().stream(ownersOf(job).holds(), RangeOptions::keysOnly)
        .anyMatch(hold -> tokens.contains(hold.createRevision().value()));
  }

  private boolean isDeclaredHere(JobSummary job) {
    return DeclaredJobs.of(scope.sessions()).contains(scope.store().prefix(), job.id());
  }

  private static JobScope ownersOf(JobSummary job) {
    return job.isPartitioned() ? JobScope.group(job.scope(), 1) : JobScope.election(job.scope());
  }

  @Override
  public Page<LockStatus> locks(LockKind kind, UnaryOperator<PageOptions> options) {
    return new LockAdmin(scope, kind).locks(options.apply(PageOptions.DEFAULT));
  }

  @Override
  public Optional<LockStatus> lock(LockKind kind, String name) {
    return new LockAdmin(scope, kind).lock(name);
  }

  @Override
  public boolean release(LockKind kind, String name, FencingToken token) {
    return new LockAdmin(scope, kind).release(name, token);
  }

  @Override
  public Page<PartitionGroupStatus> partitionGroups(UnaryOperator<PageOptions> options) {
    return new PartitionAdmin(scope).partitionGroups(options.apply(PageOptions.DEFAULT));
  }

  @Override
  public Page<JobSummary> jobs(UnaryOperator<PageOptions> options) {
    return new JobAdmin(scope).jobs(options.apply(PageOptions.DEFAULT));
  }

  @Override
  public boolean rerun(String job, Instant due) {
    return new JobAdmin(scope).rerun(job, due);
  }

  @Override
  public int rerun(String job, Instant first, Instant last) {
    return new JobAdmin(scope).rerun(job, first, last);
  }

  @Override
  public boolean dismiss(String job, Instant first, Instant last) {
    return new JobAdmin(scope).dismiss(job, first, last);
  }

  @Override
  public boolean dismissJob(String job) {
    return new JobAdmin(scope).dismissJob(job, this::isInUse);
  }

  @Override
  public Page<QueueStatus> queues(QueueKind kind, UnaryOperator<PageOptions> options) {
    return new QueueAdmin(scope, kind).queues(options.apply(PageOptions.DEFAULT));
  }

  @Override
  public Page<ClaimedItem> claims(
      QueueKind kind, String queue, UnaryOperator<PageOptions> options) {
    return new QueueAdmin(scope, kind).claims(queue, options.apply(PageOptions.DEFAULT));
  }

  @Override
  public Page<DeadItem> deadLetters(
      QueueKind kind, String queue, UnaryOperator<PageOptions> options) {
    return new QueueAdmin(scope, kind).deadLetters(queue, options.apply(PageOptions.DEFAULT));
  }

  @Override
  public int redrive(QueueKind kind, String queue, Collection<String> ids) {
    return new QueueAdmin(scope, kind).redrive(queue, ids);
  }

  @Override
  public int discard(QueueKind kind, String queue, Collection<String> ids) {
    return new QueueAdmin(scope, kind).discard(queue, ids);
  }

  @Override
  public Page<ConfigStatus> configurations(UnaryOperator<PageOptions> options) {
    return new ConfigAdmin(scope).configurations(options.apply(PageOptions.DEFAULT));
  }

  @Override
  public List<ConfigChange> history(Bytes prefix) {
    return new ConfigAdmin(scope).history(prefix);
  }

  @Override
  public Revision revert(Bytes prefix, Revision revision) {
    return revertValues(prefix, revision, Optional.empty()).result();
  }

  @Override
  public Revision revert(Bytes prefix, Revision revision, Revision seen) {
    return revertValues(prefix, revision, Optional.of(seen)).result();
  }

  @Override
  public AdminOutcome<Revision> revertValues(
      Bytes prefix, Revision version, Optional<Revision> seen) {
    return new ConfigAdmin(scope).revert(prefix, version, seen);
  }

  @Override
  public ConfigVersion<ConfigValues> values(Bytes prefix) {
    return new ConfigAdmin(scope).values(prefix);
  }

  @Override
  public ConfigValues values(Bytes prefix, Revision revision) {
    return new ConfigAdmin(scope).values(prefix, revision);
  }

  @Override
  public List<ConfigSetting> settings(Bytes prefix) {
    return new ConfigAdmin(scope).settings(prefix);
  }

  @Override
  public Revision change(Bytes prefix, Revision seen, Consumer<ConfigEdit> edit) {
    return changeValues(prefix, seen, edit).result();
  }

  @Override
  public AdminOutcome<Revision> changeValues(
      Bytes prefix, Revision seen, Consumer<ConfigEdit> edit) {
    return new ConfigAdmin(scope).change(prefix, seen, edit);
  }

  @Override
  public void eraseHistory(Bytes prefix, Revision seen) {
    new ConfigAdmin(scope).eraseHistory(prefix, seen);
  }

  @Override
  public Usage usage(Bytes prefix) {
    return new UsageAdmin(scope).usage(prefix);
  }
}
