/*
 * The elections of follower-commit.pml, as steps of member m. Without VOTES, an election is one
 * step. Each other name in an #if is a weakening.
 */

/* A member campaigns and votes only once it has flushed its log. */
#define IsFlushed(m) (disk[m] == log[m])

/* A late vote can elect a leader after a later term has committed entries that this leader lacks. */
inline lead() {
  Check(ONE_LEADER, !In(term[m], wonTerms));
  Check(LEADER_COMPLETENESS, term[m] < newestTerm || Extends(log[m], committed));
  wonTerms = wonTerms | 1 << term[m];
  newestTerm = Max(newestTerm, term[m]);
  Own.leader = m;
  Own.isLeading = true;
  Own.sent = log[m]
}

#if !VOTES

inline campaign(voters) {
  set = 0;
  Each(f) { set = set | (IsFlushed(f) && Recency(log[f]) <= Recency(log[m])) << f }
  config = Config(log[m]);
  if
  :: (voters & set & Voters(config)) == voters && In(m, voters) && IsQuorum(voters, config) ->
    Each(f) {
      if
      :: In(f, voters) -> enterTerm(f, newestTerm + 1)
      :: else
      fi
    }
    lead()
  :: else
  fi
}

inline elect() {
  newestTerm < TERMS && IsFlushed(m) ->
  select(i : 3 .. (1 << MEMBERS) - 1);
  printf("%d requests the votes of the set %d\n", m, i);
  d_step { campaign(i) }
}

#define forgetVotes() skip

#else

/*
 * With the patch node-slow-votes, a candidate whose timer has expired is a follower that still counts
 * votes. So a ballot is all that marks a candidate here. The candidate takes every step of a follower
 * meanwhile, also under another leader of its term.
 */
typedef Ballot {
  byte inTerm;
  byte recency;       /* Of the candidate's log, as in its requests. */
  byte configuration; /* The newest in that log. */
  byte votes          /* Granted. The one that completes the ballot arrives at any later time, or never. */
}
Ballot ballots[MEMBERS];
byte votedIn[MEMBERS] = 1; /* The last term in which the member has voted. */

#if BALLOT_OUTLIVES_TERM
#define IsOpen(c) (ballots[c].inTerm != 0)
#else
#define IsOpen(c) (ballots[c].inTerm == term[c])
#endif

#if STEP_DOWN_FORGETS_VOTE
#define HasVoted (votedIn[m] == term[m] && !IsOpen(m))
#else
#define HasVoted (votedIn[m] == term[m])
#endif

#if REJECTION_COUNTS
#define Grants(c) true
#else
#define Grants(c) (IsFlushed(m) && Recency(log[m]) <= ballots[c].recency)
#endif

#define IsAskedBy(c) (ballots[c].inTerm == term[m] && In(m, Voters(ballots[c].configuration) & ~ballots[c].votes))
#define MayVoteFor(i) (i <= MEMBERS && !HasVoted && IsAskedBy(i - 1) && Grants(i - 1)) /* Pick counts from 1. */

inline elect() {
  if
  :: term[m] < TERMS && !IsLeader && IsFlushed(m) && In(m, Voters(Config(log[m]))) ->
    printf("%d campaigns in term %d\n", m, term[m] + 1);
    d_step {
      enterTerm(m, term[m] + 1);
      votedIn[m] = term[m];
      ballots[m].inTerm = term[m];
      ballots[m].recency = Recency(log[m]);
      ballots[m].configuration = Config(log[m]);
      ballots[m].votes = 1 << m
    }
  :: Pick(i, MayVoteFor);
    printf("%d votes for %d in term %d\n", m, i - 1, term[m]);
    votedIn[m] = term[m];
    ballots[i - 1].votes = ballots[i - 1].votes | 1 << m
  :: IsOpen(m) && !IsLeader && IsQuorum(ballots[m].votes, ballots[m].configuration) ->
    printf("%d receives the last vote of its ballot, and leads term %d\n", m, term[m]);
    d_step {
#if !BALLOT_OUTLIVES_WIN
      ballots[m].inTerm = 0;
#endif
      lead()
    }
  fi
}

/* Erases the votes and ballots that can no longer matter. */
inline forgetVotes() {
  Each(f) {
    votedIn[f] = (votedIn[f] == term[f] -> term[f] : 0);
    if
    :: !IsOpen(f) -> ballots[f].inTerm = 0; ballots[f].recency = 0; ballots[f].configuration = 0; ballots[f].votes = 0
    :: else
    fi
  }
}

#endif
