package io.replistore.api;

/** The common interface of all responses of the store. */
public interface Result {
  /** The response header: which member served the request, at which revision and in which term. */
  Header header();

  /** The revision in the {@link #header()}. */
  default Revision revision() {
    return header().revision();
  }

  /** The Raft term in the {@link #header()}. */
  default Term term() {
    return header().term();
  }
}
