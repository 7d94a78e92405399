/* Drives Apache's C client for `zoospec conform client`: cc -DTHREADED c-client.c -o c-client -lzookeeper_mt; ./c-client {servers} */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zookeeper/zookeeper.h>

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
static void changed(int code, const struct Stat *stat, const void *id) { answer(code, "null", id); }
static void created(int code, const char *path, const void *id) { answer(code, "null", id); }
static void found(int code, const struct Stat *stat, const void *id) {
    answer(code == ZNONODE ? ZOK : code, code == ZOK ? "true" : "false", id);
}

static void read_data(int code, const char *data, int length, const struct Stat *stat, const void *id) {
    char text[1024];
    snprintf(text, sizeof text, "\"%.*s\"", length < 0 ? 0 : length, data == NULL ? "" : data);
    answer(code, text, id);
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

static void watch(zhandle_t *client, int type, int state, const char *path, void *context) {
    const char *event = type == ZOO_CREATED_EVENT ? "NodeCreated" : type == ZOO_DELETED_EVENT ? "NodeDeleted"
        : type == ZOO_CHANGED_EVENT ? "NodeDataChanged" : type == ZOO_CHILD_EVENT ? "NodeChildrenChanged" : "unknown";
    const char *name = state == ZOO_CONNECTED_STATE ? "SyncConnected" : state == ZOO_CONNECTING_STATE ? "Disconnected"
        : state == ZOO_EXPIRED_SESSION_STATE ? "Expired" : state == ZOO_AUTH_FAILED_STATE ? "AuthFailed" : "unknown";
    if (type == ZOO_SESSION_EVENT) printf("{\"state\":\"%s\"}\n", name);
    else printf("{\"event\":\"%s\",\"path\":\"%s\"}\n", event, path);
}

int main(int count, char **arguments) {
    char line[4096], op[32], path[1024], data[1024], number[32], flag[8];
    setvbuf(stdout, NULL, _IOLBF, 1 << 21);
    zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
    zhandle_t *client = zookeeper_init(arguments[1], watch, 4000, NULL, NULL, getenv("ZOOSPEC_READ_ONLY") ? ZOO_READONLY : 0);
    zoo_add_auth(client, "digest", "ann:secret", 10, NULL, NULL);
    while (fgets(line, sizeof line, stdin) != NULL) {
        void *id = (void *)atol(field(line, "id", number));
        int code = ZOK, watched = strcmp(field(line, "watch", flag), "true") == 0;
        field(line, "op", op), field(line, "path", path), field(line, "data", data);
        int flags = strcmp(field(line, "ephemeral", flag), "true") == 0 ? ZOO_EPHEMERAL : 0;
        if (strcmp(op, "create") == 0)
            code = zoo_acreate(client, path, data, strlen(data), &ZOO_OPEN_ACL_UNSAFE, flags, created, id);
        else if (strcmp(op, "delete") == 0) code = zoo_adelete(client, path, -1, done, id);
        else if (strcmp(op, "exists") == 0) code = zoo_aexists(client, path, watched, found, id);
        else if (strcmp(op, "getData") == 0) code = zoo_aget(client, path, watched, read_data, id);
        else if (strcmp(op, "getChildren") == 0) code = zoo_aget_children(client, path, watched, listed, id);
        else if (strcmp(op, "setData") == 0) code = zoo_aset(client, path, data, strlen(data), -1, changed, id);
        else if (strcmp(op, "close") == 0) answer(zookeeper_close(client), "null", id);
        else printf("{\"id\":%s,\"error\":\"unsupported\"}\n", number);
        if (code != ZOK) answer(code, "null", id); /* there is no callback then */
    }
    return 0;
}
