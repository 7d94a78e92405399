// The library with which adapters/go-client.go is built.
module installed

go 1.27

require github.com/go-zookeeper/zk v1.0.4
