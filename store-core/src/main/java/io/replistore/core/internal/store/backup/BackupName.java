package io.replistore.core.internal.store.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a scheduled backup file, such as {@code orders-20261221T131052.120Z.backup}.
 * Incremental backups end in {@code .changes}.
 *
 * @param cluster the cluster name
 * @param time when writing started, with millisecond precision
 * @param isWhole true for a full backup, false for an incremental one
 */
public record BackupName(String cluster, Instant time, boolean isWhole) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern NAME =
      Pattern.compile("(.+)-([0-9]{8}T[0-9]{6}\\.[0-9]{3}Z)\\.(backup|changes)");

  public String text() {
    return cluster + "-" + TIME.format(time) + (isWhole ? ".backup" : ".changes");
  }

  /** Empty if {@code text} is not the name of a scheduled backup. */
  public static Optional<BackupName> parse(String text) {
    Matcher matcher = NAME.matcher(text);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    try {
      Instant time = LocalDateTime.parse(matcher.group(2), TIME).toInstant(ZoneOffset.UTC);
      return Optional.of(new BackupName(matcher.group(1), time, matcher.group(3).equals("backup")));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** The files of {@code cluster} among {@code names}, the latest timestamp first. */
  public static List<BackupName> of(String cluster, Collection<String> names) {
    return names.stream()
        .flatMap(name -> parse(name).stream())
        .filter(name -> name.cluster().equals(cluster))
        .sorted(Comparator.comparing(BackupName::time).reversed())
        .toList();
  }
}
