#include "host/http_multi_client.h"

#include <stdlib.h>

#include "host/http_client_inside.h"

struct http_multi_client {
    CURLM                       *curl;
    struct pending_http_request *first;
};
struct pending_http_request {
    struct pending_http_request *next;
    struct http_client          *client;
    struct http_exchange         exchange;
    struct buf                   body;
    int64_t                      id;
};

static void pending_request_free(struct pending_http_request **s)
{
    if (*s == NULL) return;
    http_exchange_fini(&(*s)->exchange);
    http_client_free(&(*s)->client);
    buf_fini(&(*s)->body);
    free(*s);
    *s = NULL;
}

enum gz_err http_multi_new(struct http_multi_client **out)
{
    /* This client is created only for the side effect of initialising libcurl. */
    DEFER(http_client_free) struct http_client *first = NULL;
    TRY(http_client_new(&first));
    struct http_multi_client *m = calloc(1, sizeof *m);
    if (m == NULL) return GZ_MEMORY;
    m->curl = curl_multi_init();
    if (m->curl != NULL) {
        *out = m;
        return GZ_OK;
    }
    free(m);
    return GZ_MEMORY;
}

static void remove_pending_request(struct http_multi_client *m, struct pending_http_request *s)
{
    struct pending_http_request **at = &m->first;
    while (*at != s) at = &(*at)->next;
    *at = s->next;
    (void)curl_multi_remove_handle(m->curl, s->exchange.curl);
}

void http_multi_free(struct http_multi_client **m)
{
    if (*m == NULL) return;
    while ((*m)->first != NULL) {
        struct pending_http_request *s = (*m)->first;
        remove_pending_request(*m, s);
        pending_request_free(&s);
    }
    (void)curl_multi_cleanup((*m)->curl);
    free(*m);
    *m = NULL;
}

/* Only queues the request; http_multi_next_finished performs the transfers. A transfer must not
 * start here: if it finished at once, no event would wake http_multi_wait. */
enum gz_err http_multi_start_request(struct http_multi_client         *m,
                                     const struct http_client_request *r, int64_t id)
{
    DEFER(pending_request_free) struct pending_http_request *s = calloc(1, sizeof *s);
    struct http_client_request                               own = *r;
    if (s == NULL) return GZ_MEMORY;
    s->id = id;
    TRY(http_client_new(&s->client));
    TRY(buf_add(&s->body, r->body));
    own.body = buf_bytes(&s->body);
    TRY(http_exchange_begin(s->client, &own, &s->exchange));
    curl_easy_setopt(s->exchange.curl, CURLOPT_PRIVATE, s);
    if (curl_multi_add_handle(m->curl, s->exchange.curl) != CURLM_OK) return GZ_MEMORY;
    s->next = m->first;
    m->first = s;
    s = NULL;
    return GZ_OK;
}

enum gz_err http_multi_next_finished(struct http_multi_client *m, int64_t *id, enum gz_err *outcome,
                                     struct http_answer *out)
{
    int            running = 0, left = 0;
    const CURLMsg *message;
    (void)curl_multi_perform(m->curl, &running);
    while ((message = curl_multi_info_read(m->curl, &left)) != NULL) {
        struct pending_http_request *s = NULL;
        const CURLcode               code = message->data.result;
        if (message->msg != CURLMSG_DONE) continue;
        curl_easy_getinfo(message->easy_handle, CURLINFO_PRIVATE, &s);
        *id = s->id;
        *outcome = http_exchange_end(&s->exchange, code, out);
        remove_pending_request(m, s);
        pending_request_free(&s);
        return GZ_OK;
    }
    return GZ_MISSING;
}

void http_multi_wait(struct http_multi_client *m, int ms)
{
    (void)curl_multi_poll(m->curl, NULL, 0, ms, NULL);
}

void http_multi_wake(struct http_multi_client *m)
{
    (void)curl_multi_wakeup(m->curl);
}
