#include "process/robot_bank_connection.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/http_client.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { CALL_MS = 60 * 1000, AGAIN_S = 2, PATIENCE_MS = 60 * 1000, ANSWER_MAX = 96 * 1024 * 1024 };

struct robot_bank_connection {
    struct http_client *http;
    char               *robot, *socket;
    const _Atomic bool *is_ending;
    int64_t             lease;
    bool is_bank_unreachable; /* The bank is unreachable, and that has been logged. */
};

enum gz_err robot_bank_connect(const char *socket, const char *robot, const _Atomic bool *is_ending,
                               struct robot_bank_connection **out)
{
    DEFER(robot_bank_disconnect) struct robot_bank_connection *l = calloc(1, sizeof *l);
    if (l == NULL) return GZ_MEMORY;
    l->robot = strdup(robot);
    l->socket = strdup(socket);
    l->is_ending = is_ending;
    TRY(http_client_new_local(socket, &l->http));
    if (l->robot == NULL || l->socket == NULL) return GZ_MEMORY;
    *out = l;
    l = NULL;
    return GZ_OK;
}

void robot_bank_disconnect(struct robot_bank_connection **l)
{
    if (*l == NULL) return;
    http_client_free(&(*l)->http);
    free((*l)->robot);
    free((*l)->socket);
    free(*l);
    *l = NULL;
}

void robot_bank_set_task_lease(struct robot_bank_connection *l, int64_t lease)
{
    l->lease = lease;
}

/* Converts the error name in the field "code" of the bank's response back to an enum gz_err. */
static enum gz_err error_code_of_response(const json_t *answer)
{
    const char *code = json_string_value(json_object_get(answer, "code"));
    for (int e = GZ_MALFORMED; code != NULL && e <= GZ_ERASED; e++)
        if (strcmp(err_name((enum gz_err)e), code) == 0) return (enum gz_err)e;
    return GZ_IO;
}

static enum gz_err post_to_bank_once(struct robot_bank_connection *l, struct bytes body,
                                     json_t **answer)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    TRY(http_post(l->http, "http://bank/control/robots", "application/json", body, CALL_MS,
                  ANSWER_MAX, &a));
    DEFER(json_unref) json_t *response = json_parse(buf_bytes(&a.body));
    if (response == NULL) return GZ_IO;
    if (a.status != 200) return error_code_of_response(response);
    if (answer != NULL) *answer = json_incref(response);
    return GZ_OK;
}

/* Logs once when the bank becomes unreachable and once when it is back. */
static void log_bank_reachability(struct robot_bank_connection *l, bool is_bank_unreachable)
{
    if (is_bank_unreachable == l->is_bank_unreachable) return;
    l->is_bank_unreachable = is_bank_unreachable;
    if (is_bank_unreachable)
        log_line(LOG_WARNING, "robot",
                 "no answer of the bank that helps: does it run, is this its socket? socket=%s",
                 l->socket);
    else log_line(LOG_INFO, "robot", "the bank answers again");
}

enum gz_err robot_bank_call(struct robot_bank_connection *l, const char *action, json_t *request,
                            json_t **answer)
{
    DEFER(json_unref) json_t        *whole = request == NULL ? json_object() : request;
    DEFER(wiped_buf_fini) struct buf body = {0};
    const int64_t                    until = clock_monotonic_ms() + PATIENCE_MS;
    json_object_set_new(whole, "act", json_string(action));
    json_object_set_new(whole, "robot", json_string(l->robot));
    json_object_set_new(whole, "lease", json_integer(l->lease));
    char *text = json_dumps(whole, JSON_COMPACT);
    if (text == NULL) return GZ_MALFORMED;
    const enum gz_err copied = buf_add_str(&body, text);
    free(text);
    TRY(copied);
    for (;;) {
        const struct timespec pause = {AGAIN_S, 0};
        const enum gz_err     e = post_to_bank_once(l, buf_bytes(&body), answer);
        log_bank_reachability(l, e == GZ_IO);
        if ((e != GZ_IO && e != GZ_BUSY) || clock_monotonic_ms() > until || *l->is_ending) return e;
        (void)nanosleep(&pause, NULL);
    }
}
