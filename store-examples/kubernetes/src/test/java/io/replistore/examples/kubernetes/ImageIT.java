package io.replistore.examples.kubernetes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * The server runs with only the files of its image, as the image's user, on a read-only root. Runs
 * in the profile {@code outside}, and needs root to emulate a container.
 */
@Tag("programs")
@EnabledOnOs(OS.LINUX)
class ImageIT {
  @TempDir Path root;

  @Test
  void pods_onAReadOnlyRoot_serveAndRestart() throws Exception {
    boolean isRoot = Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    assumeTrue(isRoot, "needs root, to mount and to change the user");
    Image image = Image.build(Files.createDirectory(root.resolve("image")));
    try (SmallKubernetes kubernetes = new SmallKubernetes(root, image::container)) {
      try {
        kubernetes.startVoters("orders-0", "orders-1", "orders-2");
        try (Orders orders = new Orders(kubernetes)) {
          orders.awaitMore();
          kubernetes.update("orders-1");
          orders.awaitMore();
          orders.checkAll();
        }
      } catch (Exception | AssertionError e) {
        System.out.println(kubernetes.logs());
        throw e;
      }
    }
  }
}
