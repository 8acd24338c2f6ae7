/* The elections of follower-commit.pml, as steps of member m. */

/* A member votes only once it has flushed its log. */
inline campaign(voters) {
  set = 0;
  Each(f) { set = set | (disk[f] == log[f] && Recency(log[f]) <= Recency(log[m])) << f }
  config = Config(log[m]);
  if
  :: (voters & set & Voters(config)) == voters && In(m, voters) && IsQuorum(voters, config) ->
    Check(LEADER_COMPLETENESS, Extends(log[m], committed));
    newestTerm++;
    terms[newestTerm].leader = m;
    terms[newestTerm].isLeading = true;
    terms[newestTerm].sent = log[m];
    Each(f) {
      if
      :: In(f, voters) -> enterTerm(f, newestTerm)
      :: else
      fi
    }
  :: else
  fi
}
