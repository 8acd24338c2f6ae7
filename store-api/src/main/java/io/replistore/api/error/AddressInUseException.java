package io.replistore.api.error;

/** The address of this member is in use by another process or another store. Nothing was opened. */
public final class AddressInUseException extends RequestException {
  private static final long serialVersionUID = 1L;

  private final String address;

  /** Reports that {@code address} is already in use. */
  public AddressInUseException(String address) {
    super("the address is in use; stop the listener on it, or choose another address: " + address);
    this.address = address;
  }

  /** Returns the address that was given. */
  public String address() {
    return address;
  }
}
