import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.barriers.*;
import org.apache.curator.framework.recipes.leader.*;
import org.apache.curator.framework.recipes.locks.*;

/** Curator's locks, elections and barriers. */
final class LockParts {
  static void addTo(Map<String, Part.Body> parts) {
    parts.put("InterProcessMutex", p -> {
      var held = mutex(p, p.ann);
      held.acquire();
      var order = new CopyOnWriteArrayList<Integer>();
      for (int waiter : List.of(1, 2, 3)) {
        var lock = mutex(p, p.bob);
        p.spawn(() -> { lock.acquire(); order.add(waiter); lock.release(); });
        p.await("participants", waiter + 1, () -> held.getParticipantNodes().size());
      }
      p.expect("other holders", List.of(), order);
      held.release();
      p.await("order of holders", List.of(1, 2, 3), () -> order);
    });
    parts.put("InterProcessMutex held for long", p -> {
      var held = mutex(p, p.ann);
      held.acquire();
      expectTaken(p, mutex(p, p.bob));
      Thread.sleep(2000); // ten passes of the reaper
      handOver(p, held, mutex(p, p.bob));
    });
    parts.put("InterProcessMutex leaves nothing behind", p -> {
      var lock = new InterProcessMutex(p.ann, p.at("deep/lock"));
      lock.acquire();
      lock.release();
      p.await("znodes left", List.of(), p::children);
      lock.acquire();
    });
    parts.put("InterProcessMutex revoked", p -> {
      var held = mutex(p, p.ann);
      var request = new CountDownLatch(1);
      held.makeRevocable(lock -> request.countDown());
      held.acquire();
      Revoker.attemptRevoke(p.bob, held.getParticipantNodes().iterator().next());
      p.await("the holder is asked", true, () -> request.getCount() == 0);
    });
    parts.put("InterProcessMutex after a reconnect", p -> {
      var remote = p.reconnecting();
      var held = mutex(p, remote.client);
      held.acquire();
      remote.cutOffDuring(() -> expectTaken(p, mutex(p, p.bob)));
      handOver(p, held, mutex(p, p.bob));
    });
    parts.put("InterProcessMutex after a close", p -> {
      var client = p.workload.start(p.workload.builder(p.workload.port).build());
      mutex(p, client).acquire();
      client.close();
      mutex(p, p.bob).acquire();
    });
    parts.put("InterProcessMutex after an expiry", p -> {
      var remote = p.expiring();
      mutex(p, remote.client).acquire();
      remote.cutOffDuring(() -> mutex(p, p.bob).acquire());
      expectTaken(p, mutex(p, remote.client));
    });
    parts.put("InterProcessReadWriteLock", p -> {
      var anns = new InterProcessReadWriteLock(p.ann, p.at("lock"));
      var bobs = new InterProcessReadWriteLock(p.bob, p.at("lock"));
      anns.readLock().acquire();
      bobs.readLock().acquire();
      bobs.readLock().release();
      handOver(p, anns.readLock(), bobs.writeLock());
      handOver(p, bobs.writeLock(), anns.readLock());
    });
    parts.put("InterProcessSemaphoreV2", p -> {
      var anns = new InterProcessSemaphoreV2(p.ann, p.path, 2);
      var bobs = new InterProcessSemaphoreV2(p.bob, p.path, 2);
      var leases = anns.acquire(2);
      p.expect("a third lease", false, bobs.acquire(300, MILLISECONDS) != null);
      var waiter = p.spawn(bobs::acquire);
      p.await("participants", 3, () -> anns.getParticipantNodes().size());
      anns.returnAll(leases);
      waiter.get();
    });
    parts.put("LeaderLatch", p -> {
      var first = latch(p, p.ann, "ann");
      p.await("the first leads", true, first::hasLeadership);
      var second = latch(p, p.bob, "");
      p.await("participants", 2, () -> second.getParticipants().size());
      p.expect("leader", "ann", second.getLeader().getId());
      p.expect("two leaders", false, second.hasLeadership());
      first.close();
      p.await("the second leads", true, second::hasLeadership);
    });
    parts.put("LeaderLatch after a reconnect", p -> {
      var remote = p.reconnecting();
      var first = latch(p, remote.client, "ann");
      p.await("the first leads", true, first::hasLeadership);
      var second = latch(p, p.bob, "bob");
      remote.cutOffDuring(() -> p.await("leads while cut off", false, first::hasLeadership));
      p.await("the first leads again", true, first::hasLeadership);
      p.expect("two leaders", false, second.hasLeadership());
    });
    parts.put("LeaderLatch after an expiry", p -> {
      var remote = p.expiring();
      var first = latch(p, remote.client, "ann");
      p.await("the first leads", true, first::hasLeadership);
      var second = latch(p, p.bob, "bob");
      remote.cutOffDuring(() -> p.await("the second leads", true, second::hasLeadership));
      second.close();
      p.await("the first leads again", true, first::hasLeadership);
    });
    parts.put("LeaderSelector", p -> {
      var resignation = new CountDownLatch(1);
      var first = selector(p, p.ann, resignation);
      p.await("the first leads", true, first::hasLeadership);
      var second = selector(p, p.bob, new CountDownLatch(1));
      p.await("participants", 2, () -> second.getParticipants().size());
      p.expect("two leaders", false, second.hasLeadership());
      resignation.countDown();
      p.await("the second leads", true, second::hasLeadership);
    });
    parts.put("DistributedBarrier", p -> {
      var anns = new DistributedBarrier(p.ann, p.at("barrier"));
      var bobs = new DistributedBarrier(p.bob, p.at("barrier"));
      anns.setBarrier();
      bobs.setBarrier();
      var waiter = p.spawn(bobs::waitOnBarrier);
      p.expect("passed the barrier", false, anns.waitOnBarrier(300, MILLISECONDS));
      anns.removeBarrier();
      waiter.get();
      bobs.removeBarrier();
    });
    parts.put("DistributedDoubleBarrier", p -> {
      var anns = new DistributedDoubleBarrier(p.ann, p.path, 2);
      var bobs = new DistributedDoubleBarrier(p.bob, p.path, 2);
      meet(p, anns::enter, bobs::enter);
      meet(p, anns::leave, bobs::leave);
    });
  }

  private static InterProcessMutex mutex(Part p, CuratorFramework client) {
    return new InterProcessMutex(client, p.at("lock"));
  }

  private static void expectTaken(Part p, InterProcessLock lock) throws Exception {
    p.expect("two holders", false, lock.acquire(200, MILLISECONDS));
  }

  private static void handOver(Part p, InterProcessLock held, InterProcessLock next) throws Exception {
    expectTaken(p, next);
    held.release();
    next.acquire();
  }

  private static void meet(Part p, Part.Action first, Part.Action second) throws Exception {
    var waiter = p.spawn(first);
    Thread.sleep(300);
    p.expect("passed alone", false, waiter.isDone());
    second.run();
    waiter.get();
  }

  private static LeaderLatch latch(Part p, CuratorFramework client, String id) throws Exception {
    var latch = p.closing(new LeaderLatch(client, p.path, id));
    latch.start();
    return latch;
  }

  private static LeaderSelector selector(Part p, CuratorFramework client, CountDownLatch resignation) {
    var selector = p.closing(new LeaderSelector(client, p.at("leader"), new LeaderSelectorListenerAdapter() {
      public void takeLeadership(CuratorFramework leader) throws Exception { resignation.await(); }
    }));
    selector.start();
    return selector;
  }
}
