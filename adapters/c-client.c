/* Drives Apache's C client for `zoospec conform client`: cc -DTHREADED c-client.c -o c-client -lzookeeper_mt; ./c-client {servers} */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zookeeper/zookeeper.h>

#define LONGEST (1 << 21)
#define PARTS 8

/* A field of a call: the suite writes each call on one line, without escapes. */
static char *field(const char *line, const char *name, char *value) {
    char key[32];
    snprintf(key, sizeof key, "\"%s\":", name);
    const char *at = strstr(line, key);
    *value = 0;
    if (at != NULL) sscanf(at + strlen(key) + (at[strlen(key)] == '"'), "%[^\",}]", value);
    return value;
}

/* Each answer is one call of printf, since the library has threads. */
static void answer(int code, const char *result, const void *id) {
    if (code == ZOK) printf("{\"id\":%ld,\"result\":%s}\n", (long)id, result);
    else printf("{\"id\":%ld,\"error\":%d}\n", (long)id, code);
}

static void done(int code, const void *id) { answer(code, "null", id); }

static void changed(int code, const struct Stat *stat, const void *id) {
    char text[16];
    sprintf(text, "%d", code == ZOK ? stat->version : 0);
    answer(code, text, id);
}

static void described(int code, const struct Stat *s, const void *id) {
    char text[512] = "null";
    if (code == ZOK)
        sprintf(text, "{\"czxid\":\"%lld\",\"mzxid\":\"%lld\",\"ctime\":%lld,\"mtime\":%lld,\"version\":%d,\"cversion\":%d,\"aversion\":%d,"
            "\"ephemeralOwner\":\"%lld\",\"dataLength\":%d,\"numChildren\":%d,\"pzxid\":\"%lld\"}",
            (long long)s->czxid, (long long)s->mzxid, (long long)s->ctime, (long long)s->mtime, s->version, s->cversion, s->aversion,
            (long long)s->ephemeralOwner, s->dataLength, s->numChildren, (long long)s->pzxid);
    answer(code == ZNONODE ? ZOK : code, text, id);
}

static void found(int code, const struct Stat *stat, const void *id) {
    answer(code == ZNONODE ? ZOK : code, code == ZOK ? "true" : "false", id);
}

static void read_data(int code, const char *data, int length, const struct Stat *stat, const void *id) {
    static char text[LONGEST]; /* one thread runs all callbacks */
    snprintf(text, sizeof text, "\"%.*s\"", length < 0 ? 0 : length, data == NULL ? "" : data);
    answer(code, text, id);
}

static void created(int code, const char *path, const void *id) {
    read_data(code, path, code == ZOK ? strlen(path) : 0, NULL, id);
}

static void listed(int code, const struct String_vector *names, const void *id) {
    size_t length = 3;
    for (int at = 0; names != NULL && at < names->count; at++) length += strlen(names->data[at]) + 3;
    char *text = malloc(length), *end = text + sprintf(text, "[");
    for (int at = 0; names != NULL && at < names->count; at++)
        end += sprintf(end, "%s\"%s\"", at == 0 ? "" : ",", names->data[at]);
    sprintf(end, "]");
    answer(code, text, id);
    free(text);
}

/* The library writes the results of a multi into these. */
struct multi { void *id; int count; char paths[PARTS][256]; zoo_op_result_t results[PARTS]; };

static void committed(int code, const void *context) {
    struct multi *multi = (struct multi *)context;
    char *paths[PARTS];
    for (int at = 0; at < multi->count; at++) paths[at] = multi->paths[at];
    listed(code, &(struct String_vector){multi->count, paths}, multi->id);
    free(multi);
}

static int commit(zhandle_t *client, char *line, void *id) {
    struct multi *multi = calloc(1, sizeof *multi);
    zoo_op_t ops[PARTS];
    char op[32], number[32], paths[PARTS][256], data[PARTS][256];
    multi->id = id;
    for (char *part = strtok(strchr(line, '['), "}"); strchr(part, '{') != NULL; part = strtok(NULL, "}")) {
        int at = multi->count++, version = atoi(field(part, "version", number));
        char *path = field(part, "path", paths[at]), *text = field(part, "data", data[at]);
        if (strcmp(field(part, "op", op), "create") == 0)
            zoo_create_op_init(ops + at, path, text, strlen(text), &ZOO_OPEN_ACL_UNSAFE, 0, multi->paths[at], 256);
        else if (strcmp(op, "setData") == 0) zoo_set_op_init(ops + at, path, text, strlen(text), version, NULL);
        else if (strcmp(op, "delete") == 0) zoo_delete_op_init(ops + at, path, version);
        else zoo_check_op_init(ops + at, path, version);
    }
    return zoo_amulti(client, multi->count, ops, multi->results, committed, multi);
}

static void watch(zhandle_t *client, int type, int state, const char *path, void *context) {
    const char *event = type == ZOO_CREATED_EVENT ? "NodeCreated" : type == ZOO_DELETED_EVENT ? "NodeDeleted"
        : type == ZOO_CHANGED_EVENT ? "NodeDataChanged" : type == ZOO_CHILD_EVENT ? "NodeChildrenChanged" : "unknown";
    const char *name = state == ZOO_CONNECTED_STATE ? "SyncConnected" : state == ZOO_CONNECTING_STATE ? "Disconnected"
        : state == ZOO_EXPIRED_SESSION_STATE ? "Expired" : state == ZOO_AUTH_FAILED_STATE ? "AuthFailed" : "unknown";
    if (type == ZOO_SESSION_EVENT) printf("{\"state\":\"%s\"}\n", name);
    else printf("{\"event\":\"%s\",\"path\":\"%s\"}\n", event, path);
}

int main(int count, char **arguments) {
    static char line[LONGEST], data[LONGEST];
    char op[32], path[1024], number[32], flag[16];
    setvbuf(stdout, NULL, _IOLBF, LONGEST);
    zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
    zhandle_t *client = zookeeper_init(arguments[1], watch, 4000, NULL, NULL, getenv("ZOOSPEC_READ_ONLY") ? ZOO_READONLY : 0);
    zoo_add_auth(client, "digest", "ann:secret", 10, NULL, NULL);
    while (fgets(line, sizeof line, stdin) != NULL) {
        void *id = (void *)atol(field(line, "id", number));
        int code = ZOK, watched = strcmp(field(line, "watch", flag), "true") == 0;
        field(line, "op", op), field(line, "path", path), field(line, "data", data);
        int flags = strcmp(field(line, "ephemeral", flag), "true") == 0 ? ZOO_EPHEMERAL : 0;
        int version = *field(line, "version", flag) ? atoi(flag) : -1;
        if (strcmp(op, "createSequential") == 0) flags |= ZOO_SEQUENCE;
        if (strcmp(op, "create") == 0 || strcmp(op, "createSequential") == 0)
            code = zoo_acreate(client, path, data, strlen(data), &ZOO_OPEN_ACL_UNSAFE, flags, created, id);
        else if (strcmp(op, "delete") == 0 || strcmp(op, "deleteIf") == 0) code = zoo_adelete(client, path, version, done, id);
        else if (strcmp(op, "exists") == 0) code = zoo_aexists(client, path, watched, found, id);
        else if (strcmp(op, "getData") == 0) code = zoo_aget(client, path, watched, read_data, id);
        else if (strcmp(op, "getChildren") == 0) code = zoo_aget_children(client, path, watched, listed, id);
        else if (strcmp(op, "setData") == 0 || strcmp(op, "setDataIf") == 0)
            code = zoo_aset(client, path, data, strlen(data), version, changed, id);
        else if (strcmp(op, "stat") == 0) code = zoo_aexists(client, path, 0, described, id);
        else if (strcmp(op, "multi") == 0) code = commit(client, line, id);
        else if (strcmp(op, "removeWatches") == 0) answer(zoo_remove_all_watches(client, path, ZWATCHTYPE_ANY, 0), "null", id);
        else if (strcmp(op, "chroot") == 0) answer(ZOK, "true", id);
        else if (strcmp(op, "close") == 0) answer(zookeeper_close(client), "null", id);
        else printf("{\"id\":%s,\"error\":\"unsupported\"}\n", number);
        if (code != ZOK) answer(code, "null", id); /* there is no callback then */
    }
    return 0;
}
