import java.io.Closeable;
import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.*;
import org.apache.curator.retry.RetryNTimes;

/** Runs all parts at once, for each line of the input. workloads.ts describes the lines. */
public final class CuratorWorkload {
  static final int LONG_SESSION = 40_000;

  final String port;
  final Queue<String> relays;
  final ExecutorService threads = Executors.newCachedThreadPool();
  final Queue<Closeable> recipes = new ConcurrentLinkedQueue<>();
  private final Queue<Closeable> clients = new ConcurrentLinkedQueue<>();
  private final long timeout;

  public static void main(String[] args) throws Exception {
    System.setProperty("zookeeper.sasl.client", "false");
    var bodies = new LinkedHashMap<String, Part.Body>();
    LockParts.addTo(bodies);
    CacheParts.addTo(bodies);
    DataParts.addTo(bodies);
    for (var input = new Scanner(System.in); input.hasNextLine(); ) {
      var workload = new CuratorWorkload(List.of(input.nextLine().split(" ")));
      workload.run(bodies);
      System.out.println("done");
      if (!workload.cleanUp()) break;
      System.out.println("idle");
    }
    Runtime.getRuntime().halt(0);
  }

  private CuratorWorkload(List<String> fields) {
    timeout = Long.parseLong(fields.get(0));
    port = fields.get(1);
    relays = new ConcurrentLinkedQueue<>(fields.subList(2, fields.size()));
  }

  CuratorFrameworkFactory.Builder builder(String port) {
    return CuratorFrameworkFactory.builder().connectString("127.0.0.1:" + port)
        .sessionTimeoutMs(LONG_SESSION).defaultData(new byte[0]).retryPolicy(new RetryNTimes(20, 100));
  }

  CuratorFramework start(CuratorFramework client) {
    clients.add(client);
    client.start();
    return client;
  }

  private void run(Map<String, Part.Body> bodies) throws InterruptedException {
    record RunningPart(String name, Part part, Future<?> end) {}
    CuratorFramework ann = start(builder(port).build()), bob = start(builder(port).build());
    var prefix = "/curator-" + UUID.randomUUID() + "-";
    var running = new ArrayList<RunningPart>();
    bodies.forEach((name, body) -> {
      var part = new Part(this, prefix + running.size(), ann, bob);
      running.add(new RunningPart(name, part, part.spawn(() -> {
        ann.create().forPath(part.path);
        body.run(part);
      })));
    });
    var waiting = new ArrayList<>(running);
    for (long lastEnd = now(); !waiting.isEmpty() && now() - lastEnd < timeout; Thread.sleep(50)) {
      if (waiting.removeIf(each -> each.end.isDone())) lastEnd = now();
    }
    for (var each : running) {
      try {
        each.end.get(0, TimeUnit.MILLISECONDS);
      } catch (TimeoutException late) {
        report(each.name, each.part.pending);
      } catch (ExecutionException failure) {
        var cause = failure.getCause();
        report(each.name, cause instanceof AssertionError ? cause.getMessage() : cause.toString());
      }
    }
  }

  private static void report(String name, String why) {
    System.out.println(String.format("broken\t%s\t%.300s", name, why).replaceAll("\\R", " "));
  }

  /** Returns whether everything has stopped. On a broken server, a recipe may loop forever. */
  private boolean cleanUp() throws InterruptedException {
    threads.shutdownNow();
    return closeAll(recipes) && closeAll(clients) && threads.awaitTermination(1, TimeUnit.SECONDS);
  }

  private static boolean closeAll(Queue<Closeable> all) throws InterruptedException {
    var closers = Executors.newCachedThreadPool();
    for (var each : all) closers.submit(() -> { each.close(); return null; });
    closers.shutdown();
    return closers.awaitTermination(2, TimeUnit.SECONDS);
  }

  private static long now() { return System.nanoTime() / 1_000_000; }
}
