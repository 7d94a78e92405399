// Drives Apache Curator for `zoospec conform client`, with the helpers of JavaClient.java: java -cp JARS:FOLDER CuratorClient {servers}
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.BackgroundCallback;
import org.apache.curator.framework.api.BackgroundPathable;
import org.apache.curator.framework.api.CuratorEvent;
import org.apache.curator.framework.api.Watchable;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.curator.framework.api.transaction.TransactionOp;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Watcher;

public class CuratorClient extends JavaClient {
    static final Watcher watcher = event -> {
        if (event.getType() != Watcher.Event.EventType.None) notify(event);
    };

    static CuratorFramework start(String servers) {
        // The application chooses what Curator repeats: this one repeats nothing.
        CuratorFramework client = CuratorFrameworkFactory.builder().connectString(servers).retryPolicy(new RetryNTimes(0, 0))
            .sessionTimeoutMs(4000).connectionTimeoutMs(4000).authorization("digest", "ann:secret".getBytes())
            .canBeReadOnly(System.getenv("ZOOSPEC_READ_ONLY") != null).build();
        client.getConnectionStateListenable().addListener((same, state) -> tell("\"state\":" + text(switch (state) {
            case CONNECTED, RECONNECTED -> "SyncConnected";
            case READ_ONLY -> "ConnectedReadOnly";
            case SUSPENDED -> "Disconnected";
            case LOST -> "Expired";
        })));
        // Curator has no state of its own for this one.
        client.getCuratorListenable().addListener((same, event) -> {
            if (event.getWatchedEvent() != null && event.getWatchedEvent().getState() == Watcher.Event.KeeperState.AuthFailed)
                notify(event.getWatchedEvent());
        });
        client.start();
        return client;
    }

    /** Answers a call with its code, or with a part of its event. */
    static BackgroundCallback answering(int id, Function<CuratorEvent, Object> result) {
        return (client, event) -> answer(id, event.getResultCode(), event.getResultCode() == 0 ? result.apply(event) : null);
    }

    static <T, Read extends Watchable<BackgroundPathable<T>> & BackgroundPathable<T>> BackgroundPathable<T> watching(Read read, String line) {
        return "true".equals(field(line, "watch")) ? read.usingWatcher(watcher) : read;
    }

    public static void main(String[] args) throws Exception {
        configure(System.getenv());
        CuratorFramework client = start(args[0]);
        BufferedReader calls = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = calls.readLine()) != null; ) {
            int id = Integer.parseInt(field(line, "id"));
            String op = field(line, "op"), path = field(line, "path"), data = field(line, "data");
            BackgroundCallback done = answering(id, event -> null);
            switch (op) {
                case "create", "createSequential" -> client.create().withMode(mode(line))
                    .inBackground(answering(id, event -> text(event.getName()))).forPath(path, data.getBytes());
                case "delete", "deleteIf" -> client.delete().withVersion(version(line)).inBackground(done).forPath(path);
                case "exists", "stat" -> watching(client.checkExists(), line).inBackground((same, event) -> answer(id,
                    event.getResultCode() == -101 ? 0 : event.getResultCode(),
                    op.equals("exists") ? event.getStat() != null : event.getStat() == null ? null : fields(event.getStat()))).forPath(path);
                case "getData" -> watching(client.getData(), line)
                    .inBackground(answering(id, event -> event.getData() == null ? null : text(new String(event.getData())))).forPath(path);
                case "getChildren" -> watching(client.getChildren(), line)
                    .inBackground(answering(id, event -> list(event.getChildren()))).forPath(path);
                case "setData", "setDataIf" -> client.setData().withVersion(version(line))
                    .inBackground(answering(id, event -> event.getStat().getVersion())).forPath(path, data.getBytes());
                case "multi" -> client.transaction().inBackground(answering(id, event -> list(event.getOpResults().stream()
                    .map(result -> String.valueOf(result.getResultPath())).toList()))).forOperations(parts(client.transactionOp(), line));
                case "addWatch" -> client.watchers().add()
                    .withMode("true".equals(field(line, "recursive")) ? AddWatchMode.PERSISTENT_RECURSIVE : AddWatchMode.PERSISTENT)
                    .inBackground(done).usingWatcher(watcher).forPath(path);
                case "removeWatches" -> client.watchers().removeAll().ofType(Watcher.WatcherType.Any).inBackground(done).forPath(path);
                case "chroot" -> answer(id, 0, true);
                case "close" -> {
                    client.close();
                    answer(id, 0, null);
                }
                default -> tell("\"id\":" + id + ",\"error\":\"unsupported\"");
            }
        }
    }

    static List<CuratorOp> parts(TransactionOp op, String line) throws Exception {
        List<CuratorOp> parts = new ArrayList<>();
        for (String part : line.substring(line.indexOf('[')).split("},")) {
            String path = field(part, "path"), data = field(part, "data");
            parts.add(switch (field(part, "op")) {
                case "create" -> op.create().forPath(path, data.getBytes());
                case "setData" -> op.setData().withVersion(version(part)).forPath(path, data.getBytes());
                case "delete" -> op.delete().withVersion(version(part)).forPath(path);
                default -> op.check().withVersion(version(part)).forPath(path);
            });
        }
        return parts;
    }
}
