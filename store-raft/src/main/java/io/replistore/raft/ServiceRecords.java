package io.replistore.raft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import javax.naming.Context;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/** Looks up the DNS SRV records of a name (RFC 2782). */
// JNDI requires a Hashtable. It is unsafe when it deserializes objects; DNS returns only text.
@SuppressWarnings({"BanJNDI", "JdkObsolete"})
final class ServiceRecords implements BuiltInDiscovery {
  private static final String FACTORY = "com.sun.jndi.dns.DnsContextFactory";
  private static final String TYPE = "SRV";

  private final String server;
  private final String name;

  /**
   * Creates a lookup of {@code name}.
   *
   * @param server the DNS server as a URL; {@code dns:} for the resolvers of this machine
   */
  ServiceRecords(String server, String name) {
    this.server = server;
    this.name = name;
  }

  @Override
  public List<String> find() throws IOException {
    Hashtable<String, String> environment = new Hashtable<>();
    environment.put(Context.INITIAL_CONTEXT_FACTORY, FACTORY);
    environment.put(Context.PROVIDER_URL, server);
    try {
      DirContext dns = new InitialDirContext(environment);
      try {
        return read(dns.getAttributes(name, new String[] {TYPE}).get(TYPE));
      } finally {
        dns.close();
      }
    } catch (NamingException e) {
      throw new IOException("SRV lookup failed for " + name + ": " + e.getMessage(), e);
    }
  }

  private static List<String> read(Attribute records) throws NamingException {
    List<String> found = new ArrayList<>();
    if (records != null) {
      NamingEnumeration<?> all = records.getAll();
      while (all.hasMore()) {
        // Priority, weight, port and host, which ends in a dot.
        String[] fields = String.valueOf(all.next()).split(" ", 4);
        found.add(fields[3].replaceAll("\\.$", "") + ":" + fields[2]);
      }
    }
    return found;
  }
}
