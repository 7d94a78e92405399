//! Drives zookeeper-client for `zoospec conform client`: rust-client HOST:PORT[,HOST:PORT...]
use futures::future::{self, LocalBoxFuture};
use futures::stream::{self, FuturesOrdered, LocalBoxStream, SelectAll};
use futures::{channel::mpsc, FutureExt, StreamExt};
use serde_json::{json, Value};
use std::{env, fs, io, thread, time::Duration};
use zookeeper_client::*;

type Events = LocalBoxStream<'static, WatchedEvent>;
/// The result of a call, and the events of the watch that it has set.
type Outcome = Result<(Value, Option<Events>), Error>;

/// The library has no `removeWatches`: a watch ends when its watcher is dropped.
const SUPPORTED: [&str; 13] = [
    "create", "createSequential", "delete", "deleteIf", "exists", "getData", "getChildren", "setData", "setDataIf", "stat", "multi",
    "addWatch", "chroot",
];

async fn connect(servers: &str) -> Result<Client, Error> {
    let mut connector = Client::connector()
        .with_session_timeout(Duration::from_secs(4))
        .with_auth("digest", b"ann:secret")
        .with_readonly(env::var("ZOOSPEC_READ_ONLY").is_ok());
    if env::var("ZOOSPEC_SASL").is_ok() {
        connector = connector.with_sasl(SaslOptions::digest_md5("ann", "secret"));
    }
    let Ok(ca) = env::var("ZOOSPEC_TLS_CA") else { return connector.connect(servers).await };
    let tls = TlsOptions::new().with_pem_ca(&fs::read_to_string(ca).unwrap())?;
    connector.with_tls(tls).secure_connect(servers).await
}

/// The library doesn't export its codes. It fails waiting calls with the error that has ended their connection.
fn code(error: &Error) -> Value {
    json!(match error {
        Error::ConnectionLoss | Error::Timeout | Error::NoHosts | Error::Custom(_) => -4,
        Error::UnexpectedError(_) | Error::UnmarshalError { .. } => -4,
        Error::BadArguments(_) => -8,
        Error::NoNode => -101,
        Error::NoAuth => -102,
        Error::BadVersion => -103,
        Error::NoChildrenForEphemerals => -108,
        Error::NodeExists => -110,
        Error::NotEmpty => -111,
        Error::SessionExpired => -112,
        Error::InvalidAcl => -114,
        Error::AuthFailed => -115,
        Error::SessionMoved => -118,
        Error::NotReadOnly => -119,
        Error::NoWatcher => -121,
        Error::UnexpectedErrorCode(code) => *code,
        _ => return json!(error.to_string()),
    })
}

fn text<'a>(call: &'a Value, name: &str) -> &'a str {
    call[name].as_str().unwrap_or_default()
}

fn version(call: &Value) -> Option<i32> {
    call["version"].as_i64().map(|version| version as i32)
}

fn options(call: &Value) -> CreateOptions<'static> {
    let mode = match (call["ephemeral"] == true, call["op"] == "createSequential") {
        (false, false) => CreateMode::Persistent,
        (false, true) => CreateMode::PersistentSequential,
        (true, false) => CreateMode::Ephemeral,
        (true, true) => CreateMode::EphemeralSequential,
    };
    mode.with_acls(Acls::anyone_all())
}

fn fields(s: Stat) -> Value {
    json!({
        "czxid": s.czxid.to_string(), "mzxid": s.mzxid.to_string(), "ctime": s.ctime, "mtime": s.mtime,
        "version": s.version, "cversion": s.cversion, "aversion": s.aversion, "ephemeralOwner": s.ephemeral_owner.to_string(),
        "dataLength": s.data_length, "numChildren": s.num_children, "pzxid": s.pzxid.to_string(),
    })
}

async fn multi(client: &Client, parts: &[Value]) -> Result<Value, Error> {
    let mut writer = client.new_multi_writer();
    for part in parts {
        let (path, data) = (text(part, "path"), text(part, "data").as_bytes());
        match text(part, "op") {
            "create" => writer.add_create(path, data, &options(part)),
            "setData" => writer.add_set_data(path, data, version(part)),
            "delete" => writer.add_delete(path, version(part)),
            _ => writer.add_check_version(path, version(part).unwrap_or(-1)),
        }?;
    }
    let paths = writer.commit().await?.into_iter().map(|result| match result {
        MultiWriteResult::Create { path, .. } => path,
        _ => String::new(),
    });
    Ok(paths.collect())
}

async fn watch(client: &Client, call: &Value) -> Outcome {
    let path = text(call, "path");
    let (result, watcher) = match text(call, "op") {
        "exists" => client.check_and_watch_stat(path).await.map(|(stat, watcher)| (json!(stat.is_some()), watcher))?,
        "getData" => client.get_and_watch_data(path).await.map(|(data, _, watcher)| (json!(String::from_utf8_lossy(&data)), watcher))?,
        _ => client.list_and_watch_children(path).await.map(|(names, watcher)| (json!(names), watcher))?,
    };
    Ok((result, Some(watcher.changed().into_stream().boxed_local())))
}

async fn add_watch(client: &Client, call: &Value) -> Outcome {
    let mode = if call["recursive"] == true { AddWatchMode::PersistentRecursive } else { AddWatchMode::Persistent };
    // A watcher must not be asked again after the end of its session.
    let events = stream::unfold(client.watch(text(call, "path"), mode).await?, |mut watcher| async {
        let event = watcher.changed().await;
        (!event.session_state.is_terminated()).then_some((event, watcher))
    });
    Ok((Value::Null, Some(events.boxed_local())))
}

async fn perform(client: Result<Client, Error>, call: Value) -> Outcome {
    let (client, path, data) = (client?, text(&call, "path"), text(&call, "data").as_bytes());
    let result = match text(&call, "op") {
        _ if call["watch"] == true => return watch(&client, &call).await,
        "addWatch" => return add_watch(&client, &call).await,
        "create" => client.create(path, data, &options(&call)).await.map(|_| json!(path))?,
        "createSequential" => json!(format!("{path}{}", client.create(path, data, &options(&call)).await?.1)),
        "delete" | "deleteIf" => json!(client.delete(path, version(&call)).await?),
        "exists" => json!(client.check_stat(path).await?.is_some()),
        "getData" => json!(String::from_utf8_lossy(&client.get_data(path).await?.0)),
        "getChildren" => json!(client.list_children(path).await?),
        "setData" | "setDataIf" => json!(client.set_data(path, data, version(&call)).await?.version),
        "stat" => json!(client.check_stat(path).await?.map(fields)),
        "multi" => multi(&client, call["ops"].as_array().unwrap()).await?,
        _chroot => json!(true),
    };
    Ok((result, None))
}

/// The client closes when its last handle is dropped.
async fn closed(states: Option<StateWatcher>) -> Outcome {
    if let Some(mut states) = states {
        while !states.state().is_terminated() {
            states.changed().await;
        }
    }
    Ok((Value::Null, None))
}

/// Each watch has a channel. This empties them all; the zxids have the order of their events.
fn tell_events(first: WatchedEvent, watches: &mut SelectAll<Events>) {
    let mut events = vec![first];
    events.extend(std::iter::from_fn(|| watches.next().now_or_never().flatten()));
    events.sort_by_key(|event| event.zxid);
    for event in events.iter().filter(|event| event.event_type != EventType::Session) {
        println!("{}", json!({"event": format!("{:?}", event.event_type), "path": event.path}));
    }
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let (sender, mut calls) = mpsc::unbounded::<Value>();
    thread::spawn(move || io::stdin().lines().try_for_each(|line| sender.unbounded_send(line.unwrap().parse().unwrap())));
    let mut client = connect(&env::args().nth(1).unwrap()).await;
    if matches!(client, Err(Error::AuthFailed)) {
        println!("{}", json!({"state": "AuthFailed"}));
    }
    let watcher = client.as_ref().ok().map(Client::state_watcher);
    let changes = |watcher| stream::unfold(watcher, |mut watcher: StateWatcher| async { Some((watcher.changed().await, watcher)) });
    let mut states = stream::iter(watcher.clone()).flat_map(changes).boxed_local().fuse();
    let mut watches = SelectAll::<Events>::new();
    let mut answers = FuturesOrdered::<LocalBoxFuture<(Value, Outcome)>>::new();
    loop {
        tokio::select! {
            biased;
            Some(state) = states.next() => println!("{}", json!({"state": format!("{state:?}")})),
            Some(event) = watches.next() => tell_events(event, &mut watches),
            Some((id, outcome)) = answers.next() => match outcome {
                Ok((result, events)) => {
                    watches.extend(events);
                    println!("{}", json!({"id": id, "result": result}));
                }
                Err(error) => println!("{}", json!({"id": id, "error": code(&error)})),
            },
            call = calls.next() => {
                let Some(call) = call else { return };
                let id = future::ready(call["id"].clone());
                if call["op"] == "close" {
                    client = Err(Error::ClientClosed);
                    answers.push_back(future::join(id, closed(watcher.clone())).boxed_local());
                } else if SUPPORTED.contains(&text(&call, "op")) {
                    answers.push_back(future::join(id, perform(client.clone(), call)).boxed_local());
                } else {
                    println!("{}", json!({"id": call["id"], "error": "unsupported"}));
                }
            }
        }
    }
}
