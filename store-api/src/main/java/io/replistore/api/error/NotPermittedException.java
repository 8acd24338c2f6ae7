package io.replistore.api.error;

/**
 * The call is not allowed on a namespace or a read-only view; see {@link
 * io.replistore.api.ReplicatedStore#namespace} and {@link
 * io.replistore.api.ReplicatedStore#readOnly}. Nothing was changed. Make the call on the underlying
 * store instead.
 *
 * <p>A client also throws this exception if the server rejects its credentials, if its user lacks a
 * permission, or if only a member can make the call.
 */
public final class NotPermittedException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final String operation;
  private final String scope;

  /** Reports that {@code operation} is not allowed in {@code scope}. */
  public NotPermittedException(String operation, String scope) {
    super(operation + " is not permitted in the " + scope);
    this.operation = operation;
    this.scope = scope;
  }

  /** Returns what was rejected, usually the name of a method. */
  public String operation() {
    return operation;
  }

  /**
   * Returns where the call is not permitted, such as "namespace" and its prefix, "read-only view",
   * or the roles of a client's user.
   */
  public String scope() {
    return scope;
  }
}
