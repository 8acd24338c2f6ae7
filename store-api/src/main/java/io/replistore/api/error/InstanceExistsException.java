package io.replistore.api.error;

import io.replistore.api.internal.MessageText;

/**
 * A service instance could not be registered, because its ID is in use. Nothing was changed. The ID
 * may still belong to a process that has just died; it becomes free when the lease of that process
 * expires.
 */
public final class InstanceExistsException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final String service;
  private final String id;

  /** Reports that {@code service} already has an instance {@code id}. */
  public InstanceExistsException(String service, String id) {
    super(
        "the instance is already registered; use another id, or wait until the existing"
            + " registration is closed or expires: "
            + MessageText.line(service + "/" + id));
    this.service = service;
    this.id = id;
  }

  /** Returns the name of the service. */
  public String service() {
    return service;
  }

  /** Returns the ID of the instance. */
  public String id() {
    return id;
  }
}
