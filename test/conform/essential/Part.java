import java.io.Closeable;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.curator.framework.CuratorFramework;

/** What one part of the workload works with: its own znode, two shared clients, and checks. */
final class Part {
  interface Body { void run(Part part) throws Exception; }
  interface Action { void run() throws Exception; }

  final CuratorWorkload workload;
  final String path;
  final CuratorFramework ann, bob;
  /** The reason to report if the time ends now. */
  volatile String pending = "a call never returned";

  Part(CuratorWorkload workload, String path, CuratorFramework ann, CuratorFramework bob) {
    this.workload = workload;
    this.path = path;
    this.ann = ann;
    this.bob = bob;
  }

  String at(String name) { return path + "/" + name; }

  static String text(byte[] data) { return data == null ? null : new String(data); }

  void create(String name, String data) throws Exception { bob.create().forPath(at(name), data.getBytes()); }

  void set(String name, String data) throws Exception { bob.setData().forPath(at(name), data.getBytes()); }

  void delete(String name) throws Exception { bob.delete().forPath(at(name)); }

  String read(String name) throws Exception { return text(bob.getData().forPath(at(name))); }

  List<String> children() throws Exception { return bob.getChildren().forPath(path); }

  <T extends Closeable> T closing(T recipe) {
    workload.recipes.add(recipe);
    return recipe;
  }

  Future<?> spawn(Action action) {
    return workload.threads.submit(() -> { action.run(); return null; });
  }

  void expect(String what, Object expected, Object found) {
    if (!Objects.equals(expected, found)) throw new AssertionError(difference(what, expected, found));
  }

  void await(String what, Object expected, Callable<?> look) throws Exception {
    for (int pause = 20; ; pause = Math.min(2 * pause, 250)) {
      Object found = look.call();
      if (Objects.equals(expected, found)) break;
      pending = difference(what, expected, found);
      Thread.sleep(pause);
    }
    pending = "a call never returned, after: " + what;
  }

  void refused(Class<? extends Exception> error, Action action) throws Exception {
    try {
      action.run();
    } catch (Exception thrown) {
      if (error.isInstance(thrown)) return;
      throw thrown;
    }
    throw new AssertionError("a call succeeded instead of throwing " + error.getSimpleName());
  }

  private static String difference(String what, Object expected, Object found) {
    return what + ": expected " + expected + ", found " + found;
  }

  Remote reconnecting() throws Exception { return new Remote(CuratorWorkload.LONG_SESSION); }

  /** A busy machine may end this session early, so a part must not rely on its survival. */
  Remote expiring() throws Exception { return new Remote(4000); }

  /** A client behind a relay of its own. */
  final class Remote {
    final CuratorFramework client;
    private final String port = workload.relays.remove();
    private final AtomicBoolean isConnected = new AtomicBoolean();

    Remote(int sessionTimeout) throws Exception {
      client = workload.builder(port).sessionTimeoutMs(sessionTimeout).build();
      client.getConnectionStateListenable().addListener((c, state) -> isConnected.set(state.isConnected()));
      workload.start(client);
      await("connected", true, isConnected::get);
    }

    void cutOffDuring(Action action) throws Exception {
      System.out.println("cut\t" + port);
      await("connected during the outage", false, isConnected::get);
      action.run();
      System.out.println("mend\t" + port);
      await("connected after the outage", true, isConnected::get);
    }
  }
}
