import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.*;
import org.apache.curator.framework.recipes.nodes.*;
import org.apache.curator.framework.recipes.watch.PersistentWatcher;
import org.apache.curator.utils.ZKPaths;
import org.apache.zookeeper.CreateMode;

/** Curator's caches and watchers, and the recipes that keep a znode alive. */
@SuppressWarnings("deprecation") // applications still use the older caches
final class CacheParts {
  /** Starts a cache, whose listener keeps the data of the part's descendants in `view`, by name. */
  private interface Cache { void start(Part p, CuratorFramework client, Map<String, String> view) throws Exception; }

  static void addTo(Map<String, Part.Body> parts) {
    addCache(parts, "CuratorCache", CacheParts::curatorCache);
    addCache(parts, "PathChildrenCache", CacheParts::pathChildrenCache);
    addCache(parts, "TreeCache", CacheParts::treeCache);
    addCache(parts, "NodeCache", CacheParts::nodeCaches);
    parts.put("CuratorCache of a deep tree", p -> {
      var cache = p.closing(CuratorCache.build(p.ann, p.at("a")));
      var start = new CountDownLatch(1);
      cache.listenable().addListener(CuratorCacheListener.builder().forInitialized(start::countDown).build());
      cache.start();
      start.await();
      p.bob.create().creatingParentsIfNeeded().forPath(p.at("a/b/c/d"));
      p.await("cached znodes", 4, cache::size);
      p.bob.delete().deletingChildrenIfNeeded().forPath(p.at("a"));
      p.await("cached znodes", 0, cache::size);
    });
    parts.put("PersistentWatcher", p ->
        watch(p, false, List.of("NodeCreated a", "NodeChildrenChanged a", "NodeDataChanged a")));
    parts.put("PersistentWatcher, recursive", p ->
        watch(p, true, List.of("NodeCreated a", "NodeCreated b", "NodeDataChanged a")));
    parts.put("PersistentNode", p -> keepAlive(p, CreateMode.EPHEMERAL, false));
    parts.put("PersistentNode, protected", p -> keepAlive(p, CreateMode.EPHEMERAL_SEQUENTIAL, true));
    parts.put("PersistentNode that exists", p -> {
      p.create("node", "old");
      p.closing(new PersistentNode(p.ann, CreateMode.PERSISTENT, false, p.at("node"), "new".getBytes())).start();
      p.await("data", "new", () -> p.read("node"));
    });
    parts.put("GroupMember after an expiry", p -> {
      var remote = p.expiring();
      var anns = member(p, remote.client, "ann");
      var bobs = member(p, p.bob, "bob");
      p.await("members", Set.of("ann", "bob"), () -> bobs.getCurrentMembers().keySet());
      remote.cutOffDuring(() -> {
        p.await("members after the expiry", Set.of("bob"), () -> bobs.getCurrentMembers().keySet());
        member(p, p.bob, "eve");
      });
      for (var each : List.of(anns, bobs)) {
        p.await("members after the return", Set.of("ann", "bob", "eve"), () -> each.getCurrentMembers().keySet());
      }
    });
  }

  private static void addCache(Map<String, Part.Body> parts, String name, Cache cache) {
    parts.put(name, p -> {
      var view = filled(p, p.ann, cache);
      change(p);
      expectChanges(p, view);
    });
    parts.put(name + " after a reconnect", p -> {
      var remote = p.reconnecting();
      var view = filled(p, remote.client, cache);
      remote.cutOffDuring(() -> change(p));
      expectChanges(p, view);
    });
  }

  private static Map<String, String> filled(Part p, CuratorFramework client, Cache cache) throws Exception {
    var view = new ConcurrentSkipListMap<String, String>();
    for (var name : List.of("kept", "changed", "deleted", "replaced")) p.create(name, "1");
    // CuratorCache reports a replaced znode only if its version differs.
    p.set("replaced", "1");
    cache.start(p, client, view);
    p.await("first view", "{changed=1, deleted=1, kept=1, replaced=1}", view::toString);
    return view;
  }

  /** The number of children stays the same, so that it can't stand in for `cversion`. */
  private static void change(Part p) throws Exception {
    p.set("changed", "2");
    p.delete("replaced");
    p.delete("deleted");
    p.create("new", "2");
    p.create("replaced", "2");
  }

  private static void expectChanges(Part p, Map<String, String> view) throws Exception {
    p.await("view", "{changed=2, kept=1, new=2, replaced=2}", view::toString);
    p.set("kept", "3");
    p.set("changed", "3");
    p.delete("new");
    p.await("later view", "{changed=3, kept=3, replaced=2}", view::toString);
  }

  private static void note(Part p, Map<String, String> view, ChildData node, boolean isGone) {
    if (node == null || node.getPath().equals(p.path)) return;
    view.compute(ZKPaths.getNodeFromPath(node.getPath()), (name, old) -> isGone ? null : Part.text(node.getData()));
  }

  private static void curatorCache(Part p, CuratorFramework client, Map<String, String> view) {
    var cache = p.closing(CuratorCache.build(client, p.path));
    cache.listenable().addListener((type, old, now) -> note(p, view, now == null ? old : now, now == null));
    cache.start();
  }

  private static void pathChildrenCache(Part p, CuratorFramework client, Map<String, String> view) throws Exception {
    var cache = p.closing(new PathChildrenCache(client, p.path, true));
    cache.getListenable().addListener((c, event) ->
        note(p, view, event.getData(), event.getType() == PathChildrenCacheEvent.Type.CHILD_REMOVED));
    cache.start();
  }

  private static void treeCache(Part p, CuratorFramework client, Map<String, String> view) throws Exception {
    var cache = p.closing(new TreeCache(client, p.path));
    cache.getListenable().addListener((c, event) ->
        note(p, view, event.getData(), event.getType() == TreeCacheEvent.Type.NODE_REMOVED));
    cache.start();
  }

  private static void nodeCaches(Part p, CuratorFramework client, Map<String, String> view) throws Exception {
    for (var name : List.of("new", "kept", "changed", "deleted", "replaced")) {
      var cache = p.closing(new NodeCache(client, p.at(name)));
      cache.getListenable().addListener(() -> {
        var node = cache.getCurrentData();
        view.compute(name, (key, old) -> node == null ? null : Part.text(node.getData()));
      });
      cache.start();
    }
  }

  private static void watch(Part p, boolean isRecursive, List<String> expected) throws Exception {
    var watcher = watcher(p, isRecursive);
    var events = new CopyOnWriteArraySet<String>();
    watcher.getListenable().addListener(event -> {
      if (event.getPath() != null) events.add(event.getType() + " " + ZKPaths.getNodeFromPath(event.getPath()));
    });
    // Both share one watch on the server, which must outlive the closed one.
    watcher(p, isRecursive).close();
    p.ann.create().forPath(p.at("a"));
    p.create("a/b", "1");
    p.set("a", "2");
    p.await("events", expected, () -> events.stream().filter(expected::contains).toList());
  }

  private static PersistentWatcher watcher(Part p, boolean isRecursive) throws Exception {
    var watcher = p.closing(new PersistentWatcher(p.ann, p.at("a"), isRecursive));
    var start = new CountDownLatch(1);
    watcher.getResetListenable().addListener(start::countDown);
    watcher.start();
    p.await("watching", true, () -> start.getCount() == 0);
    return watcher;
  }

  private static void keepAlive(Part p, CreateMode mode, boolean isProtected) throws Exception {
    var node = p.closing(new PersistentNode(p.ann, mode, isProtected, p.at("node"), "1".getBytes()));
    node.start();
    p.await("created", true, () -> node.waitForInitialCreate(0, TimeUnit.SECONDS));
    p.bob.delete().forPath(node.getActualPath());
    p.await("created again", false, () -> p.children().isEmpty());
    p.expect("data", "1", p.read(p.children().get(0)));
  }

  private static GroupMember member(Part p, CuratorFramework client, String id) {
    var member = p.closing(new GroupMember(client, p.path, id, id.getBytes()));
    member.start();
    return member;
  }
}
