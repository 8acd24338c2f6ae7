package io.replistore.server.ctl;

import io.replistore.api.internal.KeyText;

/** A command error that is shown to the user. */
final class CtlException extends RuntimeException {
  private static final long serialVersionUID = 1;

  CtlException(String message) {
    super(KeyText.hide(message));
  }
}
