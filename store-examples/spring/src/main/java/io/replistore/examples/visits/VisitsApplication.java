package io.replistore.examples.visits;

import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.spring.OnLeader;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
@EnableScheduling
public class VisitsApplication {
  public static void main(String[] args) {
    SpringApplication.run(VisitsApplication.class, args);
  }
}

/** Counts visits across all instances. */
@RestController
class Visits {
  private final SharedCounter visits;

  Visits(Coordination shared) {
    visits = shared.counter("visits");
  }

  @GetMapping("/")
  String visit() {
    return "You are visitor " + visits.incrementAndGet().value();
  }

  @Scheduled(fixedDelay = 10_000)
  @OnLeader("report")
  void report() {
    System.out.println(visits.get().value() + " visits in total");
  }
}
