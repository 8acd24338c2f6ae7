package io.replistore.cli;

/** Part of an etcd snapshot is damaged. {@link EtcdImport} reports it with the file's name. */
final class MalformedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  MalformedException(String detail) {
    super(detail);
  }

  static void check(boolean isValid, String detail) {
    if (!isValid) {
      throw new MalformedException(detail);
    }
  }
}
