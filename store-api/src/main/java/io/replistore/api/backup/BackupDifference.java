package io.replistore.api.backup;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import java.util.Optional;

/**
 * A key that differs between two backups. At least one of {@code before} and {@code after} is
 * present.
 *
 * @param key the key that differs
 * @param before the key's entry in the first backup; empty if the key did not exist
 * @param after the key's entry in the second backup; empty if the key did not exist
 */
public record BackupDifference(Bytes key, Optional<KeyValue> before, Optional<KeyValue> after) {}
