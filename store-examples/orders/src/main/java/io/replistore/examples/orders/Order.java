package io.replistore.examples.orders;

/** An order, and its form in the queue. */
record Order(String id, long amount) {
  static Order decode(String item) {
    String[] fields = item.split(" ", 2);
    return new Order(fields[0], Long.parseLong(fields[1]));
  }

  String encode() {
    return id + " " + amount;
  }
}
