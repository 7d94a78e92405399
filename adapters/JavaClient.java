// Drives Apache's Java client for `zoospec conform client`: java -cp JARS:FOLDER JavaClient {servers}
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

public class JavaClient {
    static synchronized void tell(String line) {
        System.out.println("{" + line + "}");
    }

    static String text(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** Answers a call with a result, or ZooKeeper's code. */
    static void answer(int id, int code, Object result) {
        tell("\"id\":" + id + (code == 0 ? ",\"result\":" + result : ",\"error\":" + code));
    }

    /** A field of a call: the suite writes each call on one line, without escapes. */
    static String field(String line, String name) {
        Matcher found = Pattern.compile('"' + name + "\":\"?([^\",}]*)").matcher(line);
        return found.find() ? found.group(1) : null;
    }

    static void notify(WatchedEvent event) {
        if (event.getType() == Watcher.Event.EventType.None) tell("\"state\":" + text(event.getState().name()));
        else tell("\"event\":" + text(event.getType().name()) + ",\"path\":" + text(event.getPath()));
    }

    static void configure(Map<String, String> asked) {
        // In FIPS mode, which is the default, current releases refuse DIGEST-MD5.
        if (asked.containsKey("ZOOSPEC_SASL")) System.setProperty("zookeeper.fips-mode", "false");
        if (asked.containsKey("ZOOSPEC_SASL")) Configuration.setConfiguration(new Configuration() {
            public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
                return new AppConfigurationEntry[] {new AppConfigurationEntry("org.apache.zookeeper.server.auth.DigestLoginModule",
                    AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, Map.of("username", "ann", "password", "secret"))};
            }
        });
        if (!asked.containsKey("ZOOSPEC_TLS_CA")) return;
        System.setProperty("zookeeper.client.secure", "true");
        System.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        System.setProperty("zookeeper.ssl.trustStore.location", asked.get("ZOOSPEC_TLS_CA"));
    }

    public static void main(String[] args) throws Exception {
        configure(System.getenv());
        ZooKeeper client = new ZooKeeper(args[0], 4000, JavaClient::notify, System.getenv("ZOOSPEC_READ_ONLY") != null);
        client.addAuthInfo("digest", "ann:secret".getBytes());
        BufferedReader calls = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = calls.readLine()) != null; ) {
            int id = Integer.parseInt(field(line, "id"));
            String path = field(line, "path"), data = field(line, "data");
            boolean watch = "true".equals(field(line, "watch"));
            int version = version(line);
            switch (field(line, "op")) {
                case "create", "createSequential" -> client.create(path, data.getBytes(), Ids.OPEN_ACL_UNSAFE, mode(line),
                    (code, asked, context, name) -> answer(id, code, text(String.valueOf(name))), null);
                case "delete", "deleteIf" -> client.delete(path, version, (code, asked, context) -> answer(id, code, null), null);
                case "exists" -> client.exists(path, watch,
                    (code, asked, context, stat) -> answer(id, code == -101 ? 0 : code, stat != null), null);
                case "getData" -> client.getData(path, watch,
                    (code, asked, context, found, stat) -> answer(id, code, found != null ? text(new String(found)) : null), null);
                case "getChildren" -> client.getChildren(path, watch, (AsyncCallback.ChildrenCallback)
                    (code, asked, context, names) -> answer(id, code, code == 0 ? list(names) : null), null);
                case "setData", "setDataIf" -> client.setData(path, data.getBytes(), version,
                    (code, asked, context, stat) -> answer(id, code, code == 0 ? stat.getVersion() : null), null);
                case "stat" -> client.exists(path, false,
                    (code, asked, context, stat) -> answer(id, code == -101 ? 0 : code, code == 0 ? fields(stat) : null), null);
                case "multi" -> client.multi(parts(line),
                    (code, asked, context, results) -> answer(id, code, code == 0 ? paths(results) : null), null);
                case "addWatch" -> client.addWatch(path,
                    "true".equals(field(line, "recursive")) ? AddWatchMode.PERSISTENT_RECURSIVE : AddWatchMode.PERSISTENT,
                    (code, asked, context) -> answer(id, code, null), null);
                case "removeWatches" -> client.removeAllWatches(path, Watcher.WatcherType.Any, false,
                    (code, asked, context) -> answer(id, code, null), null);
                case "chroot" -> answer(id, 0, true);
                case "close" -> {
                    client.close();
                    answer(id, 0, null);
                }
                default -> tell("\"id\":" + id + ",\"error\":\"unsupported\"");
            }
        }
    }

    static CreateMode mode(String call) throws Exception {
        return CreateMode.fromFlag(("true".equals(field(call, "ephemeral")) ? 1 : 0) + (field(call, "op").equals("create") ? 0 : 2));
    }

    static int version(String call) {
        return field(call, "version") == null ? -1 : Integer.parseInt(field(call, "version"));
    }

    static List<Op> parts(String line) {
        List<Op> parts = new ArrayList<>();
        for (String part : line.substring(line.indexOf('[')).split("},")) {
            String path = field(part, "path"), data = field(part, "data");
            parts.add(switch (field(part, "op")) {
                case "create" -> Op.create(path, data.getBytes(), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                case "setData" -> Op.setData(path, data.getBytes(), version(part));
                case "delete" -> Op.delete(path, version(part));
                default -> Op.check(path, version(part));
            });
        }
        return parts;
    }

    static String paths(List<OpResult> results) {
        return list(results.stream().map(each -> each instanceof OpResult.CreateResult created ? created.getPath() : "").toList());
    }

    static String fields(Stat stat) {
        return String.format("{'czxid':'%d','mzxid':'%d','ctime':%d,'mtime':%d,'version':%d,'cversion':%d,'aversion':%d,"
            + "'ephemeralOwner':'%d','dataLength':%d,'numChildren':%d,'pzxid':'%d'}",
            stat.getCzxid(), stat.getMzxid(), stat.getCtime(), stat.getMtime(), stat.getVersion(), stat.getCversion(), stat.getAversion(),
            stat.getEphemeralOwner(), stat.getDataLength(), stat.getNumChildren(), stat.getPzxid()).replace('\'', '"');
    }

    static String list(List<String> names) {
        return names.isEmpty() ? "[]" : "[\"" + String.join("\",\"", names) + "\"]";
    }
}
