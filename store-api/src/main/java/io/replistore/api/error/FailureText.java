package io.replistore.api.error;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Formats exceptions for error messages. */
final class FailureText {
  /** Reasons for the exceptions whose message is only a file name. */
  private static final Map<Class<?>, String> OF_FILES =
      Map.of(
          AccessDeniedException.class, "Permission denied",
          DirectoryNotEmptyException.class, "Directory not empty",
          FileAlreadyExistsException.class, "File exists",
          NoSuchFileException.class, "No such file or directory",
          NotDirectoryException.class, "Not a directory");

  private FailureText() {}

  static String of(Throwable failure) {
    Throwable cause = failure.getCause();
    if (cause != null
        && (failure instanceof CompletionException || failure instanceof ExecutionException)) {
      return of(cause);
    }
    String message = failure.getMessage();
    if (message == null || message.isBlank()) {
      return failure.getClass().getSimpleName();
    }
    if (failure instanceof FileSystemException file && file.getReason() == null) {
      return message + ": " + OF_FILES.getOrDefault(file.getClass(), "cannot be used");
    }
    boolean isClear =
        failure instanceof IOException || !failure.getClass().getName().startsWith("java.");
    return isClear ? message : failure.getClass().getSimpleName() + ": " + message;
  }

  /** Appends the description of {@code cause}, if there is one, to {@code what}. */
  static String of(String what, @Nullable Throwable cause) {
    return cause == null ? what : what + ": " + of(cause);
  }
}
