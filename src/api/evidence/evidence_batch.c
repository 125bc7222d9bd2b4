/* POST /v1/evidence/batches: an item a line, a result a line in the same order. Lines are recorded
 * in groups while the body still comes, in constant memory. The server answers only after the body,
 * so what was said so far waits in memory and, over a bound, in a file without a name. */
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "api/evidence/evidence_answer.h"
#include "api/evidence/evidence_body.h"
#include "api/evidence/evidence_site.h"
#include "api/problem.h"
#include "app/outage.h"
#include "base/wiped_buf.h"
#include "host/disk_room.h"
#include "host/file.h"
#include "host/host.h"

enum { GROUP_LINES = EVIDENCE_SIGNED_MAX, RESULTS_IN_MEMORY = 256 * 1024, RESULT_FILE_MODE = 0600 };

static const struct evidence_form form = {
    "application/x-ndjson", "items",
    "须为 application/x-ndjson，UTF-8，不压缩；或 multipart/form-data，其中 items 部分为 NDJSON"};

/* A line of the group that is being recorded. */
struct line {
    unsigned                 number; /* in the body, from 1 */
    struct json_item_reader *reader;
    struct bytes             text;
    struct intake_item       item;
    struct intake_request   *request; /* NULL: it has defects */
};
struct batch_upload {
    struct evidence_site         *site;
    const struct http_request    *request;
    const struct json_item_parts *parts;
    bool                          is_multipart, with_receipts;
    bool                          is_skipping; /* the rest of a line that is too long */
    unsigned                      number;      /* of the last line that was taken */
    unsigned                      blanks;      /* empty lines behind it */
    struct buf                    pending;     /* lines that are not whole yet */
    struct received_body          received;    /* of multipart */
    struct buf                    results;
    int                           file; /* -1: none */
    uint64_t                      file_size;
    size_t                        n, largest; /* lines of the group; bytes of the largest so far */
    struct line                   lines[GROUP_LINES];
    struct intake_request         requests[GROUP_LINES];
    struct buf                    receipts[GROUP_LINES]; /* of the same, where they are asked for */
};

void evidence_batch_close(void *state)
{
    struct batch_upload *u = state;
    for (size_t i = 0; i < GROUP_LINES; i++) {
        evidence_give_reader(u->site, u->lines[i].reader, u->largest);
        buf_fini(&u->receipts[i]);
    }
    received_body_fini(&u->received);
    wiped_buf_fini(&u->pending);
    buf_fini(&u->results);
    file_close(&u->file);
    free(u);
}

/* --- results ---------------------------------------------------------------------------------- */

/* In no named file: it is gone with its descriptor, also after a crash. */
static enum gz_err spill(struct batch_upload *u)
{
    if (u->file < 0)
        u->file = open(u->site->o.folder, O_TMPFILE | O_RDWR | O_CLOEXEC, RESULT_FILE_MODE);
    if (u->file < 0) return GZ_IO;
    TRY(file_write_all(u->file, u->results.p, u->results.n, u->file_size));
    u->file_size += u->results.n;
    u->results.n = 0;
    return GZ_OK;
}

static enum gz_err add_result(struct batch_upload *u, const struct line *l)
{
    struct evidence_line answer = {.number = l->number, .item = &l->item, .request = l->request};
    if (l->request != NULL) answer.receipt = buf_bytes(&u->receipts[l->request - u->requests]);
    evidence_note_outcome(u->request, l->request == NULL
                                          ? PROBLEM_DEFECTS
                                          : evidence_problem(u->site->o.bank, l->request));
    TRY(evidence_add_line(u->site->o.bank, &answer, &u->results));
    return u->results.n > RESULTS_IN_MEMORY ? spill(u) : GZ_OK;
}

/* --- lines ------------------------------------------------------------------------------------ */

static enum gz_err read_line(struct batch_upload *u, struct line *l, struct time now)
{
    if (l->text.n > u->largest) u->largest = l->text.n;
    if (l->reader == NULL) TRY(evidence_take_reader(u->site, &l->reader));
    return json_item_read(l->reader, l->text, l->number, now, u->parts, &l->item);
}

static enum gz_err sign_group(struct batch_upload *u, size_t n)
{
    struct intake_request *requests[GROUP_LINES];
    if (!u->with_receipts) return GZ_OK;
    for (size_t i = 0; i < n; i++) {
        requests[i] = &u->requests[i];
        u->receipts[i].n = 0;
    }
    return evidence_sign(u->site->o.bank, requests, n, u->receipts);
}

/* What stands in the group: read, recorded together, answered in order. */
static enum gz_err record_group(struct batch_upload *u)
{
    const struct time now = clock_now();
    size_t            good = 0;
    for (size_t i = 0; i < u->n; i++) {
        struct line *l = &u->lines[i];
        TRY(read_line(u, l, now));
        evidence_check_source(u->request, &l->item);
        l->request = l->item.defects_n > 0 ? NULL : &u->requests[good++];
        if (l->request != NULL) *l->request = (struct intake_request){.item = &l->item};
    }
    intake_queue_record(u->site->o.queue, u->requests, good);
    TRY(sign_group(u, good));
    for (size_t i = 0; i < u->n; i++) TRY(add_result(u, &u->lines[i]));
    u->n = 0;
    return GZ_OK;
}

static bool is_blank(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++)
        if (text.p[i] != ' ' && text.p[i] != '\t' && text.p[i] != '\r') return false;
    return true;
}

static enum gz_err put_line(struct batch_upload *u, struct bytes text)
{
    u->lines[u->n].number = ++u->number;
    u->lines[u->n++].text = text;
    return u->n == GROUP_LINES ? record_group(u) : GZ_OK;
}

/* Empty lines at the end are none; one in the midst has its result, as an item that is no JSON. */
static enum gz_err put_blanks(struct batch_upload *u)
{
    for (; u->blanks > 0; u->blanks--) TRY(put_line(u, (struct bytes){0}));
    return GZ_OK;
}

static enum gz_err refuse_long_line(struct batch_upload *u)
{
    TRY(put_blanks(u));
    TRY(record_group(u));
    return evidence_add_long_line(++u->number, &u->results);
}

static enum gz_err add_line(struct batch_upload *u, struct bytes text)
{
    if (u->is_skipping) {
        u->is_skipping = false; /* its end: it was refused when it grew too long */
        return GZ_OK;
    }
    if (is_blank(text)) {
        u->blanks++;
        return GZ_OK;
    }
    if (text.n > EVIDENCE_LINE_MAX) return refuse_long_line(u);
    TRY(put_blanks(u));
    return put_line(u, text);
}

/* Every whole line of text; *rest is what is left. */
static enum gz_err take_lines(struct batch_upload *u, struct bytes text, struct bytes *rest)
{
    struct bytes line;
    while (bytes_take_line(&text, &line)) TRY(add_line(u, line));
    TRY(record_group(u)); /* the lines stand in text */
    *rest = text;
    return GZ_OK;
}

static enum gz_err take_last_line(struct batch_upload *u, struct bytes text)
{
    if (text.n > 0) TRY(add_line(u, text));
    return record_group(u);
}

/* Keep the beginning of a line, or, where it is too long, that it is one. */
static enum gz_err keep(struct batch_upload *u, struct bytes rest)
{
    if (!u->is_skipping && rest.n > EVIDENCE_LINE_MAX) {
        u->is_skipping = true;
        TRY(refuse_long_line(u));
    }
    if (u->is_skipping) rest.n = 0;
    if (rest.n > 0) memmove(u->pending.p, rest.p, rest.n);
    u->pending.n = rest.n;
    return GZ_OK;
}

/* --- the upload ------------------------------------------------------------------------------- */

static enum gz_err refuse(const struct http_request *r, enum problem_kind kind, const char *detail,
                          struct http_reply *reply)
{
    const struct problem p = {.kind = kind, .detail = detail, .request_id = r->id};
    return problem_reply(&p, reply);
}

static enum gz_err check(struct evidence_site *s, const struct http_request *r,
                         struct batch_upload *u, struct http_reply *reply)
{
    const char *receipts = http_query(r, "receipts");
    TRY(evidence_check_caller(r, reply));
    if (reply->status == 0) TRY(evidence_body_check(r, &form, &u->is_multipart, reply));
    if (reply->status != 0) return GZ_OK;
    u->with_receipts = receipts != NULL && strcmp(receipts, "true") == 0;
    if (receipts != NULL && !u->with_receipts && strcmp(receipts, "false") != 0)
        return refuse(r, PROBLEM_PARAMETER, "receipts 须为 true 或 false", reply);
    if (!witness_clock_is_trusted(s->o.bank->clock)) return refuse(r, PROBLEM_CLOCK, NULL, reply);
    if (!disk_has_room() || outage_is_on() || signer_is_down(s->o.bank->receipt_signer))
        return refuse(r, PROBLEM_BUSY, NULL, reply);
    return u->is_multipart ? evidence_body_begin(r, &form, s, &u->received, reply) : GZ_OK;
}

enum gz_err evidence_batch_open(void *ctx, const struct http_request *r, struct http_reply *reply,
                                void **state)
{
    struct batch_upload *u = calloc(1, sizeof *u);
    if (u == NULL) return GZ_MEMORY;
    u->site = ctx;
    u->request = r;
    u->file = -1;
    *state = u;
    return check(ctx, r, u, reply);
}

enum gz_err evidence_batch_take(void *state, struct bytes piece, struct http_reply *reply)
{
    struct batch_upload *u = state;
    struct bytes         rest;
    if (u->is_multipart) return evidence_body_add(u->request->id, &u->received, piece, reply);
    TRY(buf_add(&u->pending, piece));
    TRY(take_lines(u, buf_bytes(&u->pending), &rest));
    return keep(u, rest);
}

static enum gz_err finish(struct batch_upload *u, const struct http_request *r,
                          struct http_reply *reply)
{
    DEFER(evidence_body_fini) struct evidence_body body = {0};
    struct bytes                                   rest = buf_bytes(&u->pending);
    if (u->is_multipart) {
        TRY(evidence_body_read(r, &form, &u->received, &body, reply));
        if (reply->status != 0) return GZ_OK;
        u->parts = evidence_body_parts(&body);
        TRY(take_lines(u, body.text, &rest));
    }
    const enum gz_err e = take_last_line(u, rest);
    u->parts = NULL;
    return e;
}

enum gz_err evidence_post_batch(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    struct batch_upload *u = r->upload;
    (void)ctx;
    TRY(finish(u, r, reply));
    if (reply->status != 0) return GZ_OK;
    if (u->file >= 0) {
        TRY(spill(u));
        reply->has_file = true;
        reply->file = u->file;
        reply->file_size = u->file_size;
        u->file = -1;
    } else {
        reply->body = u->results;
        u->results = (struct buf){0};
    }
    reply->status = 200;
    reply->content_type = "application/x-ndjson";
    return GZ_OK;
}
