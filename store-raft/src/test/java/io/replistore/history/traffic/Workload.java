package io.replistore.history.traffic;

/** Kinds of clients. */
public enum Workload {
  /** Single keys, which must be linearizable. */
  REGISTER(RegisterClient::new),
  /** Transactions of all shapes. */
  TXN(TxnClient::new),
  /** Lists that only grow. */
  APPEND(AppendClient::new),
  /** Transfers between accounts. */
  BANK(BankClient::new),
  /** The same accounts, by transactional memory. */
  STM(StmClient::new),
  /** The same lists, by a key space. */
  KEY_SPACE(KeySpaceClient::new),
  /** Reads of all kinds. */
  READS(ReadClient::new),
  /** Watches of all kinds. */
  WATCH(WatchClient::new),
  COMPACT(CompactClient::new),
  LEASE(LeaseClient::new),
  /** Backups, which are restored. */
  BACKUP(BackupClient::new),
  /** Locks, and writes that they guard. */
  LOCK(LockClient::new),
  ELECTION(ElectionClient::new);

  private interface Factory {
    Client client(Traffic traffic, String workload, int number);
  }

  private final Factory factory;

  Workload(Factory factory) {
    this.factory = factory;
  }

  Client client(Traffic traffic, int number) {
    return factory.client(traffic, name().toLowerCase(java.util.Locale.ROOT), number);
  }
}
