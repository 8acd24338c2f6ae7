package io.replistore.api.backup;

import io.replistore.api.Header;
import io.replistore.api.Result;

/**
 * The result of a completed backup.
 *
 * @param header the response header; its revision is the revision of the backup
 * @param summary a summary of the backup's content
 */
public record BackupResult(Header header, BackupSummary summary) implements Result {}
