package io.replistore.examples.shop;

import io.replistore.api.codec.Codec;

/** A product and the number of items in stock, stored as text such as "2 Green tea". */
record Product(int stock, String name) {
  static final Codec<Product> CODEC = Codec.utf8().as(Product::format, Product::parse);

  static Product parse(String text) {
    int space = text.indexOf(' ');
    return new Product(Integer.parseInt(text.substring(0, space)), text.substring(space + 1));
  }

  String format() {
    return stock + " " + name;
  }
}
