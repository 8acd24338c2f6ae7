package io.replistore.gateway.service.members;

/**
 * An announced member. There is one at a time, because a joining instance does not report the
 * address it was added with.
 *
 * @param id the member ID, which it keeps after joining
 * @param address its peer address
 * @param isLearner whether it should remain a learner
 */
public record Invitation(long id, String address, boolean isLearner) {
  String text() {
    return id + "," + address + "," + isLearner;
  }

  static Invitation parse(String text) {
    String[] parts = text.split(",", 3);
    return new Invitation(Long.parseLong(parts[0]), parts[1], Boolean.parseBoolean(parts[2]));
  }
}
