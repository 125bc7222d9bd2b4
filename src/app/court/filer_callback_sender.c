#include "app/court/filer_callback_sender.h"

#include <stdio.h>

#include "base/beijing.h"
#include "host/host.h"
#include "store/court/filer.h"
#include "store/court/filing_row.h"

enum {
    ANSWER_MS = 15 * 1000,
    ANSWER_MAX = 64 * 1024,
    ANSWERS_MS = 1000, /* longest wait for HTTP responses, so that the thread can stop promptly */
    ID_SIZE = FILING_REFERENCE_MAX + 24
};

/* The delays in seconds before the first retry, the second, and so on. */
static const int64_t pauses_s[] = {5,         300,       1800,      2 * 3600, 5 * 3600,
                                   10 * 3600, 14 * 3600, 20 * 3600, 24 * 3600};

static enum gz_err write_callback_body(const struct filing_row *f, struct time now, struct buf *out)
{
    char at[TIME_TEXT_SIZE];
    TRY(buf_addf(out, "{\"type\":\"filing.changed\",\"timestamp\":\"%s\",\"data\":",
                 time_encode(now, BEIJING_MINUTES, at)));
    TRY(buf_add(out, buf_bytes(&f->status)));
    return buf_add_byte(out, '}');
}

/* Splits "https://bank.example/court-calls" into "https://bank.example" and "/court-calls". */
static bool split_callback_url(const char *address, char *base, size_t size, const char **target)
{
    const char *host = strstr(address, "://");
    *target = host == NULL ? NULL : strchr(host + 3, '/');
    if (*target == NULL || (size_t)(*target - address) >= size) return false;
    (void)snprintf(base, size, "%.*s", (int)(*target - address), address);
    return true;
}

static enum gz_err send_signed_callback(struct callback_sender          *t,
                                        const struct admitted_filer_key *to,
                                        const struct filing_row         *f)
{
    DEFER(buf_fini) struct buf body = {0}, headers = {0};
    const struct time          now = clock_now();
    char                       base[HTTP_HEAD_MAX / 16], id[ID_SIZE];
    struct http_to_sign        sign = {.method = "POST",
                                       .base = base,
                                       .content_type = "application/json",
                                       .webhook_id = id,
                                       .created_s = now.s};
    if (!split_callback_url(to->callback_url, base, sizeof base, &sign.target)) return GZ_MALFORMED;
    (void)snprintf(id, sizeof id, "%s:%llu", f->reference, (unsigned long long)f->version);
    TRY(write_callback_body(f, now, &body));
    sign.body = buf_bytes(&body);
    TRY(http_signature_make(t->signer, &sign, &headers));
    const struct http_client_request r = {.method = "POST",
                                          .url = to->callback_send_url,
                                          .headers = buf_bytes(&headers),
                                          .body = buf_bytes(&body),
                                          .timeout_ms = ANSWER_MS,
                                          .body_max = ANSWER_MAX};
    return http_multi_start_request(t->http, &r, f->filer_id);
}

static const struct admitted_filer_key *find_filer_with_callback_url(
    const struct callback_sender *t, const char *organisation)
{
    for (size_t i = 0; i < t->admissions.n; i++) {
        const struct admitted_filer_key *a = &t->admissions.list[i];
        if (strcmp(a->key.key.name, organisation) == 0 && a->callback_url[0] != 0) return a;
    }
    return NULL;
}

static enum gz_err retry_or_remove_callback(struct db *db, struct status_webhook *c,
                                            bool is_finished)
{
    DEFER(db_rollback) struct db *open = NULL;
    TRY(db_begin_early(db));
    open = db;
    if (!is_finished && c->tries < COUNT_OF(pauses_s)) {
        c->next_ms = time_to_ms(clock_now()) + pauses_s[c->tries] * 1000;
        c->tries++;
        TRY(status_webhook_postpone(db, c));
    } else TRY(status_webhook_remove(db, c));
    open = NULL;
    return db_commit(db);
}

/* --- processing the responses to callbacks ---------------------------------------------------- */

static size_t find_running_callback(const struct callback_sender *t, int64_t filer_id)
{
    size_t i = 0;
    while (i < t->in_flight_n && t->in_flight[i].filer_id != filer_id) i++;
    return i;
}

static enum gz_err process_callback_responses(struct callback_sender *t, struct db *db)
{
    int64_t     filer_id = 0;
    enum gz_err how = GZ_OK;
    for (;;) {
        DEFER(http_answer_fini) struct http_answer answer = {0};
        if (http_multi_next_finished(t->http, &filer_id, &how, &answer) != GZ_OK) return GZ_OK;
        const size_t          i = find_running_callback(t, filer_id);
        struct status_webhook c = t->in_flight[i];
        assert(i < t->in_flight_n);
        t->in_flight[i] = t->in_flight[--t->in_flight_n];
        TRY(retry_or_remove_callback(db, &c, how == GZ_OK && answer.status / 100 == 2));
    }
}

/* --- starting callbacks ----------------------------------------------------------------------- */

static enum gz_err append_filer_to_list(void *ctx, const struct filer *f)
{
    return buf_add(ctx, (struct bytes){(const uint8_t *)f, sizeof *f});
}

static enum gz_err start_callback(struct callback_sender *t, struct db *db, const struct filer *to,
                                  struct status_webhook *c)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    const struct admitted_filer_key         *a = find_filer_with_callback_url(t, to->name);
    if (a == NULL) return retry_or_remove_callback(db, c, true);
    TRY(filing_row_get_by_id(db, c->filed_id, &f));
    c->version = f.version; /* send the filing's current version, which may have just changed */
    TRY(court_sync_filings_to_disk(t->court, db));
    const enum gz_err e = send_signed_callback(t, a, &f);
    if (e == GZ_MALFORMED) return retry_or_remove_callback(db, c, false); /* the URL is invalid */
    TRY(e);
    t->in_flight[t->in_flight_n++] = *c;
    t->last_filer_id = to->id;
    return GZ_OK;
}

/* Starts the filer's next callback if it is due. Otherwise lowers *wait_ms to the time until it
 * is. */
static enum gz_err start_callback_if_due(struct callback_sender *t, struct db *db,
                                         const struct filer *to, int64_t *wait_ms)
{
    struct status_webhook c;
    if (find_running_callback(t, to->id) < t->in_flight_n) return GZ_OK;
    const enum gz_err e = status_webhook_next_due(db, to->id, &c);
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    const int64_t left = c.next_ms - time_to_ms(clock_now());
    if (left <= 0)
        return t->in_flight_n < CALLBACKS_AT_ONCE ? start_callback(t, db, to, &c) : GZ_OK;
    if (*wait_ms < 0 || left < *wait_ms) *wait_ms = left;
    return GZ_OK;
}

enum gz_err filer_callbacks_send(struct callback_sender *t, struct db *db, int64_t *wait_ms)
{
    DEFER(buf_fini) struct buf filers = {0};
    size_t                     first = 0;
    *wait_ms = -1;
    TRY(process_callback_responses(t, db));
    TRY(filer_list(db, append_filer_to_list, &filers));
    const struct filer *list = (const struct filer *)(const void *)filers.p;
    const size_t        n = filers.n / sizeof *list;
    while (first < n && list[first].id <= t->last_filer_id) first++;
    for (size_t i = 0; i < n; i++)
        TRY(start_callback_if_due(t, db, &list[(first + i) % n], wait_ms));
    if (t->in_flight_n == 0) return GZ_OK;
    http_multi_wait(t->http, *wait_ms < 0 || *wait_ms > ANSWERS_MS ? ANSWERS_MS : (int)*wait_ms);
    *wait_ms = 0;
    return GZ_OK;
}
