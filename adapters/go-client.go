// Drives go-zookeeper/zk for `zoospec conform client`: go-client HOST:PORT[,HOST:PORT...]
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

type line map[string]interface{}

type call struct {
	ID               int
	Op, Path, Data   string
	Ephemeral, Watch bool
	Version          int32
	Ops              []call
}

var states = map[zk.State]string{
	zk.StateHasSession: "SyncConnected", zk.StateDisconnected: "Disconnected",
	zk.StateExpired: "Expired", zk.StateAuthFailed: "AuthFailed",
}

// The library doesn't export its codes.
var codes = map[error]int{
	zk.ErrConnectionClosed: -4, zk.ErrNoServer: -4, zk.ErrNoNode: -101, zk.ErrNoAuth: -102, zk.ErrBadVersion: -103,
	zk.ErrNoChildrenForEphemerals: -108, zk.ErrInvalidACL: -114,
	zk.ErrNodeExists: -110, zk.ErrNotEmpty: -111, zk.ErrSessionExpired: -112, zk.ErrAuthFailed: -115,
}

func tell(told line) {
	text, _ := json.Marshal(told)
	fmt.Println(string(text))
}

// The library calls it before it returns a later answer. Goroutines that read the watches' channels would lose that order.
func notify(event zk.Event) {
	if state, known := states[event.State]; known && event.Type == zk.EventSession {
		tell(line{"state": state})
	} else if event.Type > 0 {
		tell(line{"event": strings.TrimPrefix(event.Type.String(), "Event"), "path": event.Path})
	}
}

func multi(client *zk.Conn, parts []call) (paths []string, err error) {
	var ops []interface{}
	for _, c := range parts {
		ops = append(ops, map[string]interface{}{
			"create":  &zk.CreateRequest{Path: c.Path, Data: []byte(c.Data), Acl: zk.WorldACL(zk.PermAll)},
			"setData": &zk.SetDataRequest{Path: c.Path, Data: []byte(c.Data), Version: c.Version},
			"delete":  &zk.DeleteRequest{Path: c.Path, Version: c.Version},
			"check":   &zk.CheckVersionRequest{Path: c.Path, Version: c.Version},
		}[c.Op])
	}
	results, err := client.Multi(ops...)
	for _, result := range results {
		paths = append(paths, result.String)
	}
	return paths, err
}

func stat(client *zk.Conn, path string) (interface{}, error) {
	exists, s, err := client.Exists(path)
	if !exists || err != nil {
		return nil, err
	}
	return line{
		"czxid": fmt.Sprint(s.Czxid), "mzxid": fmt.Sprint(s.Mzxid), "ctime": s.Ctime, "mtime": s.Mtime,
		"version": s.Version, "cversion": s.Cversion, "aversion": s.Aversion, "ephemeralOwner": fmt.Sprint(s.EphemeralOwner),
		"dataLength": s.DataLength, "numChildren": s.NumChildren, "pzxid": fmt.Sprint(s.Pzxid),
	}, nil
}

func perform(client *zk.Conn, c call) (result interface{}, err error) {
	flags := map[bool]int32{true: zk.FlagEphemeral}[c.Ephemeral]
	switch path, data := c.Path, []byte(c.Data); {
	case c.Op == "create":
		return client.Create(path, data, flags, zk.WorldACL(zk.PermAll))
	case c.Op == "createSequential":
		return client.Create(path, data, flags|zk.FlagSequence, zk.WorldACL(zk.PermAll))
	case c.Op == "deleteIf":
		err = client.Delete(path, c.Version)
	case c.Op == "setDataIf":
		changed, err := client.Set(path, data, c.Version)
		if err != nil {
			return nil, err
		}
		return changed.Version, nil
	case c.Op == "stat":
		return stat(client, path)
	case c.Op == "multi":
		return multi(client, c.Ops)
	case c.Op == "delete":
		err = client.Delete(path, -1)
	case c.Op == "setData":
		_, err = client.Set(path, data, -1)
	case c.Op == "exists" && c.Watch:
		result, _, _, err = client.ExistsW(path)
	case c.Op == "exists":
		result, _, err = client.Exists(path)
	case c.Op == "getData" && c.Watch:
		result, _, _, err = client.GetW(path)
	case c.Op == "getData":
		result, _, err = client.Get(path)
	case c.Op == "getChildren" && c.Watch:
		result, _, _, err = client.ChildrenW(path)
	case c.Op == "getChildren":
		result, _, err = client.Children(path)
	case c.Op == "close":
		client.Close()
	default:
		err = fmt.Errorf("unsupported")
	}
	if found, isData := result.([]byte); isData {
		result = string(found)
	}
	return result, err
}

func main() {
	client, _, _ := zk.Connect(strings.Split(os.Args[1], ","), 4*time.Second, zk.WithEventCallback(notify))
	client.AddAuth("digest", []byte("ann:secret"))
	// A call blocks, and goroutines would lose the order of the calls.
	for c, calls := (call{}), json.NewDecoder(os.Stdin); calls.Decode(&c) == nil; c = (call{}) {
		if result, err := perform(client, c); err == nil {
			tell(line{"id": c.ID, "result": result})
		} else if code, known := codes[err]; known {
			tell(line{"id": c.ID, "error": code})
		} else {
			tell(line{"id": c.ID, "error": err.Error()})
		}
	}
}
