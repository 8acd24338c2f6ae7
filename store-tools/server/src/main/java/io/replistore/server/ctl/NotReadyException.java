package io.replistore.server.ctl;

/**
 * The cause of a login that has failed because the member cannot serve in time. Nothing else was
 * sent.
 */
final class NotReadyException extends Exception {
  private static final long serialVersionUID = 1;
}
