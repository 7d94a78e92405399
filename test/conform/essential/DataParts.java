import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.queue.*;
import org.apache.curator.framework.recipes.shared.SharedCount;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException.*;

/** Curator's counters, queues and transactions, and the options of its builders. */
final class DataParts {
  static void addTo(Map<String, Part.Body> parts) {
    parts.put("SharedCount", p -> {
      var anns = p.closing(new SharedCount(p.ann, p.at("count"), 1));
      var bobs = p.closing(new SharedCount(p.bob, p.at("count"), 9));
      anns.start();
      bobs.start();
      var stale = bobs.getVersionedValue();
      for (int count : List.of(2, 3)) {
        p.expect("a fresh update succeeds", true, anns.trySetCount(anns.getVersionedValue(), count));
        p.await("count", count, bobs::getCount);
      }
      p.expect("a stale update succeeds", false, bobs.trySetCount(stale, 4));
    });
    parts.put("DistributedAtomicLong", p -> {
      var adders = new ArrayList<Future<?>>();
      for (var client : List.of(p.ann, p.bob, p.bob)) {
        adders.add(p.spawn(() -> {
          for (int i = 0; i < 4; i++) p.expect("incremented", true, counter(p, client).increment().succeeded());
        }));
      }
      for (var adder : adders) adder.get();
      p.expect("initialized twice", false, counter(p, p.ann).initialize(0L));
      p.expect("sum", 12L, counter(p, p.ann).get().postValue());
    });
    parts.put("SimpleDistributedQueue", p -> {
      var anns = new SimpleDistributedQueue(p.ann, p.path);
      var bobs = new SimpleDistributedQueue(p.bob, p.path);
      // Takes between the offers show numbers that are used twice, and a dozen items show missing padding.
      for (int i = 0; i < 15; i++) {
        if (i < 12) anns.offer(("" + i).getBytes());
        if (i >= 3) p.expect("item", "" + (i - 3), Part.text(bobs.take()));
      }
      p.expect("item of an empty queue", null, Part.text(bobs.poll()));
    });
    parts.put("DistributedQueue", p -> {
      var consumer = new TextConsumer();
      var queue = p.closing(consumer.builder(p, p.ann).lockPath(p.at("locks")).buildQueue());
      p.create("items", "");
      p.create("locks", "");
      queue.start();
      for (var item : List.of("a", "b", "c")) queue.put(item);
      p.await("items", List.of("a", "b", "c"), () -> consumer.items);
    });
    parts.put("DistributedPriorityQueue", p -> {
      var consumer = new TextConsumer();
      var producer = p.closing(
          QueueBuilder.builder(p.ann, null, consumer, p.at("items")).putInBackground(false).buildPriorityQueue(0));
      producer.start();
      producer.put("later", 9);
      producer.put("urgent", 1);
      p.closing(consumer.builder(p, p.bob).buildPriorityQueue(0)).start();
      p.await("items", List.of("urgent", "later"), () -> consumer.items);
    });
    parts.put("transaction", p -> {
      var op = p.ann.transactionOp();
      p.create("old", "");
      var results = p.ann.transaction().forOperations(
          op.create().forPath(p.at("a")), op.setData().forPath(p.at("a"), "1".getBytes()), op.delete().forPath(p.at("old")));
      p.expect("created path", p.at("a"), results.get(0).getResultPath());
      var unchanged = op.check().withVersion(results.get(1).getResultStat().getVersion()).forPath(p.at("a"));
      p.ann.transaction().forOperations(unchanged, op.setData().forPath(p.at("a"), "2".getBytes()));
      p.refused(BadVersionException.class, () -> p.ann.transaction().forOperations(
          op.create().forPath(p.at("b")), unchanged, op.delete().forPath(p.at("a"))));
      p.expect("children", List.of("a"), p.children());
      p.expect("data", "2", p.read("a"));
    });
    parts.put("creating parents and deleting children", p -> {
      for (var name : List.of("a/b/c", "a/d/e")) p.ann.create().creatingParentsIfNeeded().forPath(p.at(name));
      p.ann.delete().deletingChildrenIfNeeded().forPath(p.at("a"));
      p.expect("a descendant is left", false, p.bob.checkExists().forPath(p.at("a/b/c")) != null);
      p.expect("children", List.of(), p.children());
      p.ann.delete().quietly().forPath(p.at("a"));
    });
    parts.put("idempotent writes", p -> {
      for (int i = 0; i < 2; i++) p.ann.create().idempotent().forPath(p.at("a"), "1".getBytes());
      for (int i = 0; i < 2; i++) p.ann.setData().idempotent().withVersion(0).forPath(p.at("a"), "2".getBytes());
      p.ann.create().orSetData().forPath(p.at("a"), "3".getBytes());
      p.refused(BadVersionException.class, () -> p.ann.delete().idempotent().withVersion(0).forPath(p.at("a")));
      p.expect("data", "3", p.read("a"));
    });
    parts.put("null and empty data", p -> {
      p.create("empty", "");
      p.expect("empty data", "", p.read("empty"));
      p.ann.create().forPath(p.at("null"), null);
      // No recipe needs null to come back as null.
      p.expect("null data", "", Objects.toString(p.read("null"), ""));
    });
    parts.put("namespace", p -> {
      var inside = p.ann.usingNamespace(p.at("space").substring(1));
      p.expect("created path", "/a", inside.create().forPath("/a", "1".getBytes()));
      p.expect("data", "1", p.read("space/a"));
    });
    parts.put("large folder", p -> {
      for (int batch = 0; batch < 20; batch++) {
        var creates = new ArrayList<CuratorOp>();
        for (int i = 0; i < 100; i++) creates.add(p.ann.transactionOp().create().forPath(p.at(batch + "-" + i)));
        p.ann.transaction().forOperations(creates);
      }
      p.expect("children", 2000, Set.copyOf(p.children()).size());
    });
  }

  private static DistributedAtomicLong counter(Part p, CuratorFramework client) {
    return new DistributedAtomicLong(client, p.at("counter"), new RetryNTimes(30, 5));
  }

  private static final class TextConsumer implements QueueConsumer<String>, QueueSerializer<String> {
    final List<String> items = new CopyOnWriteArrayList<>();

    QueueBuilder<String> builder(Part p, CuratorFramework client) {
      return QueueBuilder.builder(client, this, this, p.at("items"));
    }

    public void consumeMessage(String item) { items.add(item); }
    public void stateChanged(CuratorFramework client, ConnectionState state) {}
    public byte[] serialize(String item) { return item.getBytes(); }
    public String deserialize(byte[] bytes) { return new String(bytes); }
  }
}
