package io.replistore.raft.fault;

import io.replistore.history.traffic.Members;
import java.util.List;

/** A cluster that supports fault injection. */
interface FaultCluster extends Members, AutoCloseable {
  List<Fault> faults();

  /** Removes all faults, so that all members run and reach each other. */
  void heal();

  /** Closes all members, and reopens them from their disks. */
  void restartAll();

  @Override
  void close();
}
