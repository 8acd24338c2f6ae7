package io.replistore.history.traffic;

import java.util.List;
import java.util.Optional;

/** The members of a cluster, as clients see them. */
public interface Members {
  /** The names of all members, running or not. */
  List<String> names();

  /** The member of that name, if it runs. */
  Optional<Endpoint> find(String name);
}
