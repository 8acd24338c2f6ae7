package io.replistore.api.error;

/**
 * The call is not allowed on a namespace or a read-only view; see {@link
 * io.replistore.api.ReplicatedStore#namespace} and {@link
 * io.replistore.api.ReplicatedStore#readOnly}. Nothing was changed. Make the call on the underlying
 * store instead.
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

  /** The name of the rejected method. */
  public String operation() {
    return operation;
  }

  /** The kind of view that rejected it: "namespace" and its prefix, or "read-only view". */
  public String scope() {
    return scope;
  }
}
