package io.replistore.gateway.auth;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** The user that a client certificate names. */
final class Certificates {
  private Certificates() {}

  /** The common name of the client's own certificate; empty if there is none. */
  static Optional<String> user(List<X509Certificate> shown) {
    return shown.stream().findFirst().flatMap(own -> name(own.getSubjectX500Principal().getName()));
  }

  private static Optional<String> name(String subject) {
    try {
      return new LdapName(subject)
          .getRdns().stream()
              .filter(part -> part.getType().equalsIgnoreCase("CN"))
              .map(Rdn::getValue)
              .map(Object::toString)
              .filter(name -> !name.isEmpty())
              .reduce((one, next) -> next);
    } catch (InvalidNameException e) {
      return Optional.empty();
    }
  }
}
