package io.replistore.api.error;

import org.jspecify.annotations.Nullable;

/**
 * The disk or the file system has failed, for example because the disk is full. The data on it may
 * still be intact; if it is known to be damaged, a {@link CorruptionException} is thrown instead. A
 * store that could not write has stopped itself, as {@link
 * io.replistore.api.ReplicatedStore#status()} reports, while the other members continue. After a
 * full disk it reopens by itself; otherwise it can be reopened from its directory once the disk
 * works again. The subclasses report other failures that leave the data intact.
 */
public sealed class StorageException extends StoreException
    permits MemoryExhaustedException, InternalErrorException {
  private static final long serialVersionUID = 1L;

  /** Reports the failure described by {@code what}; the message includes that of {@code cause}. */
  public StorageException(String what, @Nullable Throwable cause) {
    super(FailureText.of(what, cause), cause);
  }
}
