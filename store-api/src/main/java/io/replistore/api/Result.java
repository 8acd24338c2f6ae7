package io.replistore.api;

/** The common interface of all responses of the store. */
public interface Result {
  /**
   * Returns the response header: which member served the request, at which revision and in which
   * term.
   */
  Header header();

  /** Returns the revision in the {@link #header()}. */
  default Revision revision() {
    return header().revision();
  }

  /** Returns the Raft term in the {@link #header()}. */
  default Term term() {
    return header().term();
  }
}
