/**
 * Everything that an application needs to open a store. Some of the store's modules are automatic,
 * and cannot declare their own requirements.
 */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"})
module io.replistore {
  requires transitive io.replistore.api;
  requires transitive io.replistore.core;
  requires transitive io.replistore.raft;
  requires com.github.benmanes.caffeine;
  requires java.logging;
  requires java.management;
  requires java.naming;
  requires java.xml;
  requires jdk.unsupported;
  requires org.slf4j;
}
