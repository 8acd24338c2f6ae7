/*
 * Raft with followers that commit on the leader's promise. README.md explains the abstractions.
 *
 * Parameters:
 *   OLD, NEW   the voters before and after the change of membership, one bit for each member
 *   TERMS      the number of terms, at most 4; member 0 leads the first
 *   LENGTH     the number of entries in a log, at most 4
 *   INSTANT    followers sync an entry in the step that receives it, which saves states
 *   DECLINERS  the followers that can decline promises; the others use every promise at once
 *   VOTES      an election takes several steps, see elections.pml
 *   CHECKED    the invariants; the default is all
 * Every other name in an #if is a weakening of the rule.
 */

#define AGREEMENT 1
#define DURABILITY 2
#define LEADER_COMPLETENESS 4
#define ROUND_READ 8
#define PAIR_READ 16
#define LEASE_READ 32
#define ONE_LEADER 64
#ifndef CHECKED
#define CHECKED 127
#endif
#ifndef INSTANT
#define INSTANT 0
#endif
#ifndef VOTES
#define VOTES 0
#endif
#ifndef DECLINERS
#define DECLINERS 0
#endif
#define Check(invariant, holds) assert(!(CHECKED & invariant) || (holds))

#define Max(a, b) ((a) > (b) -> (a) : (b))

/* Sets of members. */
#if (OLD | NEW) < 8
#define MEMBERS 3
#else
#define MEMBERS 4
#endif
#define In(m, set) ((set) >> (m) & 1)
#define Size(set) (In(0, set) + In(1, set) + In(2, set) + In(3, set))
#define Each(m) for (m : 0 .. MEMBERS - 1)

/* Configurations. */
#define BEFORE 0
#define JOINT 1
#define AFTER 2
#define Voters(c) (c == BEFORE -> OLD : (c == JOINT -> OLD | NEW : NEW))
#define Peers(c) (c == BEFORE -> OLD : NEW) /* jraft's heartbeat round counts only these. */
#define IsMajority(set, of) (2 * Size(set & of) > Size(of))
#define IsQuorum(set, c) ((c == AFTER || IsMajority(set, OLD)) && (c == BEFORE || IsMajority(set, NEW)))

/*
 * A log is an int with 5 bits for each entry: its term, and the configuration at its append. An
 * entry with another configuration than its predecessor changes the membership; the others are
 * writes, or the first entry of a leader. Index 0 stands for a history that member 0 has committed.
 */
#define Entry(t, c, i) (((t) << 2 | (c)) << 5 * ((i) - 1))
#define At(l, i) ((l) << 5 >> 5 * (i) & 31)
#define TermAt(l, i) (At(l, i) >> 2)
#define ConfigAt(l, i) (At(l, i) & 3)
#define Length(l) (((l) > 0) + ((l) >> 5 > 0) + ((l) >> 10 > 0) + ((l) >> 15 > 0))
#define Config(l) ConfigAt(l, Length(l))
#define Prefix(l, i) ((l) & (1 << 5 * (i)) - 1)
#define Match(a, b, i) (Prefix(a, i) == Prefix(b, i))
#define Extends(a, b) (Prefix(a, Length(b)) == (b))
#define Recency(l) (TermAt(l, Length(l)) * 8 + Length(l))

/* Blocks until the condition holds for an index or a term, and then picks any such one. */
#define Pick(i, Holds) if :: Holds(1) -> i = 1 :: Holds(2) -> i = 2 :: Holds(3) -> i = 3 :: Holds(4) -> i = 4 fi

/* The members. A term is durable, and a disk holds a prefix of the log. */
byte term[MEMBERS] = 1;
int log[MEMBERS];
int disk[MEMBERS];

/* The promises of one leader to one of the DECLINERS, as in Promises and HeldPromise. */
typedef Promises {
  byte kept;        /* Sent and not declined, one bit for each index. */
  byte newest;      /* The last one that has arrived. The kept ones after it are on the connection. */
  byte firstUnused;
  bool isDeclined   /* Whether the declined range covers the newest one. */
}

/* The leader of a term, and the term's messages, which can arrive at any later time or never. */
typedef Term {
  int sent;            /* The leader's log. */
  byte leader;
  bool isLeading;
  byte commitIndex;
  byte promised;
  byte notified;       /* Notices exist for the entries up to here that the leader may promise. */
#if DECLINERS
  Promises to[MEMBERS];
#endif
  byte acked[MEMBERS]; /* For the leader itself, what it has synced. */
  byte asked[MEMBERS]  /* Of a member that has left the term, what its last read must see. */
}
Term terms[TERMS + 1];
byte newestTerm = 1; /* The newest that has had a leader. */
byte wonTerms = 2;   /* All such terms, one bit for each. */

/* For the invariants: the longest log that any member has committed, and so may have exposed. */
int committed;

/* Temporaries of a single step. In Spin's C code, a variable of its own would shadow a hidden t. */
hidden int entries;
hidden byte f, k, n, u, set, config;

/* The rule, for entry i of the leader of term t, and follower f. */

#if PROMISE_BEFORE_SYNC
#define LeaderHasSynced(t, i) (i <= Length(terms[t].sent))
#else
#define LeaderHasSynced(t, i) (i <= terms[t].acked[terms[t].leader])
#endif

#if PROMISE_EARLIER_TERM
#define IsOwnEntry(t, i) true
#else
#define IsOwnEntry(t, i) (TermAt(terms[t].sent, i) == t)
#endif

#if PROMISE_AMONG_FOUR
#define IsSmall(t, voters) (Size(voters) <= 4 && In(terms[t].leader, voters))
#elif PROMISE_AS_NON_VOTER
#define IsSmall(t, voters) (Size(voters) <= 3)
#else
#define IsSmall(t, voters) (Size(voters) <= 3 && In(terms[t].leader, voters))
#endif

#if PROMISE_WHILE_JOINT
#define Allows(t, c) (c == BEFORE -> IsSmall(t, OLD) : IsSmall(t, NEW))
#else
#define Allows(t, c) (c == BEFORE && IsSmall(t, OLD) || c == AFTER && IsSmall(t, NEW))
#endif

#define MayPromise(t, i) (LeaderHasSynced(t, i) && IsOwnEntry(t, i) && Allows(t, ConfigAt(terms[t].sent, i)))

#if NOTICE_TO_LEARNER
#define IsVoter(f, t, i) true
#else
#define IsVoter(f, t, i) In(f, Peers(ConfigAt(terms[t].sent, i)))
#endif

#define MayNotify(f, t, i) (f != terms[t].leader && MayPromise(t, i) && IsVoter(f, t, i))
#define HasNotice(f, t, i) (i <= terms[t].notified && !(In(f, DECLINERS) && terms[t].isLeading) && MayNotify(f, t, i))

#if COMMIT_BEFORE_SYNC
#define HasAcked(f, t, i) (term[f] == t && Match(log[f], terms[t].sent, i))
#elif COMMIT_IN_ANY_TERM
#define HasAcked(f, t, i) (f != terms[term[f]].leader && i <= terms[term[f]].acked[f])
#else
#define HasAcked(f, t, i) (i <= terms[t].acked[f])
#endif

#if COMMIT_READ_INDEX
#define MayCommit(f, t, i) \
  (f != terms[t].leader && term[f] == t && i <= Barrier(t) && Match(log[f], terms[t].sent, i))
#else
#define MayCommit(f, t, i) (HasAcked(f, t, i) && HasNotice(f, t, i))
#endif

#define Barrier(t) Max(terms[t].commitIndex, terms[t].promised)

#if READ_INDEX_IGNORES_PROMISE
#define ReadIndex(t) terms[t].commitIndex
#else
#define ReadIndex(t) Barrier(t)
#endif

#if LEASE_IGNORES_PROMISE
#define LeaseIndex(t) terms[t].commitIndex
#else
#define LeaseIndex(t) Barrier(t)
#endif

/* Commits. */

inline commit(member, index, inTerm) {
  entries = Prefix(log[member], index);
  if
  :: !Extends(committed, entries) -> printf("%d commits entry %d\n", member, index)
  :: else
  fi;
  Check(AGREEMENT, Extends(entries, committed) || Extends(committed, entries));
  for (u : inTerm + 1 .. newestTerm) {
    Check(LEADER_COMPLETENESS, !In(u, wonTerms) || Extends(terms[u].sent, entries))
  }
  committed = Max(committed, entries)
}

/* A member acknowledges what it has synced of the log of its current term's leader. */
inline acknowledge(m) {
  n = term[m];
  do
  :: terms[n].acked[m] < Length(disk[m]) && Match(disk[m], terms[n].sent, terms[n].acked[m] + 1) ->
    terms[n].acked[m]++
  :: else -> break
  od
}

/* A decline lowers the read index. */
#define LowestReadIndex(t) (DECLINERS -> terms[t].commitIndex : ReadIndex(t))

/* Erases what can no longer matter, so that states which differ only in their past are one. */
inline forget(t) {
  set = 0;
  Each(f) {
    set = set | (term[f] <= t) << f;
    if
    :: In(t, wonTerms) && (!terms[t].isLeading || terms[t].asked[f] <= LowestReadIndex(t)) -> terms[t].asked[f] = 0
    :: else
    fi;
    if
    :: term[f] > t && f != terms[t].leader && (!terms[t].isLeading || terms[t].acked[f] <= terms[t].commitIndex) ->
      terms[t].acked[f] = 0
    :: else
    fi
  }
  if
  :: terms[t].notified <= terms[t].commitIndex -> terms[t].notified = 0; terms[t].promised = 0
  :: set == 0 -> terms[t].acked[terms[t].leader] = 0; terms[t].leader = 0; terms[t].sent = 0
  :: else
  fi
}

/* The read index covers the promises that the leader keeps. A former leader needs none. */
inline keepPromises(t) {
  terms[t].promised = (terms[t].isLeading -> terms[t].notified : 0);
  Each(f) {
    do
    :: !terms[t].isLeading ->
      terms[t].to[f].kept = 0; terms[t].to[f].newest = 0;
      terms[t].to[f].firstUnused = 0; terms[t].to[f].isDeclined = false;
      break
    :: terms[t].isLeading && terms[t].to[f].kept >> terms[t].promised > 1 -> terms[t].promised++
    :: else -> break
    od
  }
}

/* Ends each step. Followers commit as early as the rule allows, the worst case for every invariant. */
inline settle() {
  Each(f) { acknowledge(f) }
  for (n : 1 .. newestTerm) {
    Each(f) {
      for (k : 1 .. LENGTH) {
        if
        :: MayCommit(f, n, k) -> commit(f, k, n)
        :: else
        fi
      }
    }
#if !COMMIT_IN_ANY_TERM
    forget(n);
#endif
#if DECLINERS
    keepPromises(n)
#endif
  }
  skip
}

/* The steps of member m. */

#define Own terms[term[m]]
#define IsLeader (Own.isLeading && Own.leader == m)
#define HasCommittedOwnEntry(t) (t == 1 || terms[t].commitIndex > 0)
#define MayAppend (IsLeader && Length(log[m]) < LENGTH)
#define MayReconfigure (OLD != NEW && HasCommittedOwnEntry(term[m]) && \
  Config(log[m]) != AFTER && Config(log[m]) == ConfigAt(log[m], Own.commitIndex))
#define IsPending(i) (IsLeader && i > Own.commitIndex && TermAt(log[m], i) == term[m])
#define IsUnpromised(i) (IsLeader && i > Own.commitIndex && i > Own.notified && MayPromise(term[m], i))
#define IsNewerTerm(t) (term[m] < t && t <= (VOTES -> TERMS : newestTerm))

/* A former leader still sends every notice that it may send. */
inline stopLeading(m) {
  if
  :: terms[term[m]].isLeading && terms[term[m]].leader == m ->
    terms[term[m]].isLeading = false;
    terms[term[m]].commitIndex = 0;
    terms[term[m]].promised = 0;
    terms[term[m]].notified = LENGTH
  :: else
  fi
}

inline enterTerm(m, next) {
  stopLeading(m);
  terms[term[m]].asked[m] = Length(committed);
  term[m] = next
}

inline append(c) {
  log[m] = log[m] | Entry(term[m], c, Length(log[m]) + 1);
  Own.sent = log[m]
}

/* The next entry replaces the entries that conflict with it. */
inline receive() {
  k = 1;
  do
  :: Match(log[m], Own.sent, k) -> k++
  :: else -> break
  od;
  log[m] = Prefix(Own.sent, k);
  disk[m] = (INSTANT -> log[m] : Prefix(disk[m], k - 1))
}

inline countAcknowledgements(i) {
  set = 0;
  Each(f) { set = set | (Own.acked[f] >= i) << f }
  config = ConfigAt(log[m], i);
  if
  :: IsQuorum(set, config) -> Own.commitIndex = i; commit(m, i, term[m])
  :: else
  fi
}

#include "elections.pml"

proctype Member(byte m) {
  byte i;
  do
  :: atomic {
      if
      :: disk[m] != log[m] ->
        printf("%d syncs entry %d\n", m, Length(disk[m]) + 1);
        disk[m] = Prefix(log[m], Length(disk[m]) + 1)
      :: disk[m] != log[m] || IsLeader ->
        printf("%d crashes and restarts\n", m);
        d_step { log[m] = disk[m]; stopLeading(m) }
      :: MayAppend ->
        printf("%d appends a write\n", m);
        d_step { append(Config(log[m])) }
      :: MayAppend && MayReconfigure ->
        printf("%d appends the next configuration\n", m);
        d_step { append(Config(log[m]) + 1) }
      :: Pick(i, IsPending);
        printf("%d counts the acknowledgements of entry %d\n", m, i);
        d_step { countAcknowledgements(i) }
      :: Pick(i, IsUnpromised);
        printf("%d promises entry %d, and sends its notices\n", m, i);
#if !NOTICE_BEFORE_PROMISE
        Own.promised = i;
#endif
        Own.notified = i
#if NOTICE_BEFORE_PROMISE
      :: IsLeader -> Own.promised = Own.notified
#endif
      :: Pick(i, IsNewerTerm);
        printf("%d receives a message of term %d\n", m, i);
        d_step { enterTerm(m, i) }
      :: Own.leader != m && !Extends(log[m], Own.sent) ->
        printf("%d receives an entry from the leader of term %d\n", m, term[m]);
        d_step { receive() }
      :: elect()
      fi;
      d_step { i = 0; forgetVotes(); settle() }
    }
  od
}

#if DECLINERS
#define Held terms[t].to[m]
#define MaySend(i) (i > terms[t].commitIndex && i > Held.newest && Held.kept >> i == 0 && MayNotify(m, t, i))
#define MayArrive(i) (i > Held.newest && In(i, Held.kept))

/* The promises of term t to follower m, which can be in any term meanwhile. */
proctype Decliner(byte m, t) {
  byte i;
  do
  :: atomic {
      terms[t].isLeading && terms[t].leader != m;
      if
      :: Pick(i, MaySend);
        printf("the leader of term %d promises entry %d to %d\n", t, i, m);
        Held.kept = Held.kept | 1 << i
      :: Pick(i, MayArrive);
        printf("%d receives promise %d of term %d\n", m, i, t);
        Held.firstUnused = (Held.firstUnused == 0 -> i : Held.firstUnused);
        Held.newest = i;
        Held.isDeclined = false
      :: Held.firstUnused != 0 && !Held.isDeclined && HasAcked(m, t, Held.newest) ->
        d_step { Held.firstUnused = 0; commit(m, Held.newest, t) }
      :: Held.firstUnused != 0 ->
        printf("%d declines the promises %d to %d of term %d\n", m, Held.firstUnused, Held.newest, t);
#if DECLINE_ALL_EARLIER
        Held.firstUnused = 1;
#endif
        i = (2 << Held.newest) - (1 << Held.firstUnused);
        Held.kept = Held.kept & ~i;
#if DECLINE_FOR_BOTH
        Each(f) { terms[t].to[f].kept = terms[t].to[f].kept & ~i }
#endif
#if !USE_DECLINED
        Held.isDeclined = true
#endif
      :: printf("%d forgets its promises, by a restart or because it has caught up\n", m);
#if PROMISE_OUTLIVES_RESTART
        Held.newest = 0;
#endif
        Held.firstUnused = 0;
        Held.isDeclined = false
      fi;
      d_step { i = 0; settle() }
    }
  od
}
#endif

/* A read is stale if it can return less than any member had committed when the read began. */
inline checkReads(t) {
  config = Config(terms[t].sent);
  if
  :: In(terms[t].leader, Peers(config)) ->
    /* Terms only grow, so a member that would confirm the leader later also confirms it now. */
    set = 0;
    Each(f) { set = set | (term[f] <= t) << f }
    Check(ROUND_READ, !IsMajority(set, Peers(config)) || ReadIndex(t) >= Length(committed));

    set = Peers(config);
    Each(f) {
      if
      :: config != JOINT && Size(set) <= 3 && In(f, set) && f != terms[t].leader ->
        Check(PAIR_READ, ReadIndex(t) >= (term[f] == t -> Length(committed) : terms[t].asked[f]))
      :: else
      fi
    }
  :: else
  fi;

  /* A lease ends before the next election. The leader has applied at most its commit index. */
  k = terms[t].commitIndex;
  Check(LEASE_READ, t < newestTerm || k < LeaseIndex(t) || k >= Length(committed))
}

proctype Invariants() {
  do
  :: d_step {
      set = 0;
      Each(f) { set = set | Extends(disk[f], committed) << f }
      config = Config(committed);
      Check(DURABILITY, IsQuorum(set, config));
      for (n : 1 .. newestTerm) {
        if
        :: terms[n].isLeading && HasCommittedOwnEntry(n) -> checkReads(n)
        :: else
        fi
      }
      skip
    }
  od
}

init {
  atomic {
    terms[1].isLeading = true;
    run Invariants();
    Each(f) {
      run Member(f);
#if DECLINERS
      for (n : 1 .. In(f, DECLINERS) * TERMS) { run Decliner(f, n) }
#endif
    }
  }
}
