package io.replistore.spring.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FallbackSearchTest {
  /**
   * Each letter is a property. A failure is written as the named ones, a slash and the received
   * ones. An outage has "!" in place of the named ones, and "-" is an empty selection.
   */
  @ParameterizedTest
  @CsvSource({
    "the latest change first,             /ab /ab /ab /ab,  a b ab -",
    "what the error names comes first,    b/ab b/ab,        b a",
    "typos in two beans,                  /ab /ab /c,       a b bc",
    "two named typos in one bean,         a/kab b/kab,      a ab",
    "a second bean needs the same one,    /a /ab /ab,       a b ab",
    "two typos beside a good change,      /kab /kab /kab /kab /kab /kab, k a b ka kb ab",
    "an outage selects nothing,           !/a !/a !/a !/a,  - - - -",
    "an old password fails as an outage,  /ab !/ab !/ab !/ab, a a a b",
    "a long outage widens no selection,   /ab !/ab !/ab !/ab /ab /ab, a a a b - a",
    "a brief outage changes nothing,      /ab !/c !/c,      a a a",
    "a typo and a mistyped address,       /a !/c !/c !/c,   a a a ac",
    "an old value fails an unknown bean,  /ab / / /,        a a a b"
  })
  void after_selectsTheNextAttempt(String story, String failures, String selections) {
    FallbackSearch search = FallbackSearch.NONE;
    List<String> selected = new ArrayList<>();
    for (String failure : failures.split(" ", -1)) {
      String[] parts = failure.split("/", -1);
      search =
          search.after(
              new Suspects(
                  letters(parts[0].replace("!", "")), letters(parts[1]), parts[0].equals("!")));
      selected.add(search.selected().isEmpty() ? "-" : String.join("", search.selected()));
      assertThat(search.confirmed(search.selected()).selected()).isEqualTo(search.selected());
    }

    assertThat(String.join(" ", selected)).as(story).isEqualTo(selections);
  }

  private static List<String> letters(String text) {
    return text.chars().mapToObj(Character::toString).toList();
  }
}
