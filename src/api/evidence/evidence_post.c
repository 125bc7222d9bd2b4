/* POST /v1/evidence: one item, answered when it is durable. Also its dry run. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/evidence/evidence_answer.h"
#include "api/evidence/evidence_body.h"
#include "api/evidence/evidence_site.h"
#include "api/problem.h"
#include "app/outage.h"
#include "app/people/caller_gate.h"
#include "app/record/make_record.h"
#include "base/text.h"
#include "host/host.h"

enum { ANSWER_USUAL = 1024 /* bytes */ };

static const struct evidence_form form = {
    "application/json", "item",
    "须为 application/json，UTF-8，不压缩；或 multipart/form-data，其中 item 部分为 JSON"};

/* One request on its way: the state of its upload. */
struct post {
    struct intake_request      request; /* the first member: the queue gives it back */
    struct evidence_site      *site;
    const struct http_request *r;
    struct http_reply         *reply;
    struct received_body       received;
    struct evidence_body       body;
    struct json_item_reader   *reader;
    struct intake_item         item;
    bool                       is_entered, is_dry_run;
    struct request_key         key;
};

/* What others may have as soon as the caller has its answer. */
static void let_go(struct post *p)
{
    evidence_give_reader(p->site, p->reader, p->body.text.n);
    p->reader = NULL;
    if (p->is_entered) evidence_key_leave(p->site, p->key.key);
    p->is_entered = false;
    if (p->r->caller != NULL) caller_pass_release(p->r->caller);
}

static enum gz_err refuse(const struct post *p, enum problem_kind kind, const char *detail)
{
    const struct problem problem = {.kind = kind, .detail = detail, .request_id = p->r->id};
    return problem_reply(&problem, p->reply);
}

/* --- the key ---------------------------------------------------------------------------------- */

static bool is_key(const char *text)
{
    const size_t n = strlen(text);
    for (size_t i = 0; i < n; i++)
        if (text[i] <= ' ' || text[i] > '~') return false;
    return n > 0 && n <= EVIDENCE_KEY_MAX;
}

static enum gz_err take_key(struct post *p)
{
    struct vault *vault = p->site->o.bank->identity;
    const char   *text = http_header(p->r, "Idempotency-Key");
    if (text == NULL || p->is_dry_run) return GZ_OK;
    if (!is_key(text))
        return refuse(p, PROBLEM_PARAMETER, "Idempotency-Key 须为 1 至 255 个可见的半角字符");
    /* Each registered caller has its own keys. No key contains a blank. */
    DEFER(buf_fini) struct buf scoped = {0};
    if (p->r->caller != NULL) TRY(buf_add_all(&scoped, p->r->caller->signature.key.name, " "));
    TRY(buf_add_str(&scoped, text));
    vault_keyed_hash(vault, "idempotency-key", buf_bytes(&scoped), p->key.key);
    p->request.key = &p->key;
    p->is_entered = evidence_key_enter(p->site, p->key.key);
    return p->is_entered ? GZ_OK : refuse(p, PROBLEM_KEY_IN_FLIGHT, NULL);
}

/* --- the answer ------------------------------------------------------------------------------- */

static enum gz_err refuse_item(const struct post *p)
{
    const struct intake_item *item = &p->item;
    if (!p->is_dry_run) evidence_note_outcome(p->r, PROBLEM_DEFECTS);
    const bool is_json = item->defects_n > 1 || strcmp(item->defects[0].code, "json") != 0;
    const struct problem problem = {.kind = is_json ? PROBLEM_DEFECTS : PROBLEM_JSON,
                                    .request_id = p->r->id,
                                    .defects_n = item->defects_n,
                                    .defects = item->defects};
    return problem_reply(&problem, p->reply);
}

static enum gz_err answer(const struct post *p, struct bytes receipt)
{
    const struct bank      *bank = p->site->o.bank;
    struct http_reply      *reply = p->reply;
    const enum problem_kind kind = evidence_problem(bank, &p->request);
    if (!p->is_dry_run) evidence_note_outcome(p->r, kind);
    if (kind == PROBLEM_REFUSED || kind == PROBLEM_CONFLICT) {
        const struct problem problem = {.kind = kind,
                                        .code = p->request.answer.code,
                                        .detail = p->request.answer.hint,
                                        .record = evidence_in_the_way(&p->request),
                                        .request_id = p->r->id};
        return problem_reply(&problem, reply);
    }
    if (kind != PROBLEM_KINDS) return refuse(p, kind, NULL);
    reply->status = p->request.answer.result == INTAKE_ACCEPTED && !p->is_dry_run ? 201 : 200;
    reply->content_type = "application/json";
    if (p->is_dry_run) return evidence_add_verdict(&p->request, &reply->body);
    (void)snprintf(reply->location, sizeof reply->location, "/v1/evidence/%s",
                   p->request.record.uuid);
    TRY(buf_reserve(&reply->body, ANSWER_USUAL));
    TRY(buf_add_byte(&reply->body, '{'));
    TRY(evidence_add_record(bank, &p->request, receipt, &reply->body));
    return buf_add_str(&reply->body, "}\n");
}

static void answer_lot(const struct bank *bank, struct intake_request *const *requests, size_t n)
{
    struct buf        receipts[EVIDENCE_SIGNED_MAX] = {0};
    const enum gz_err e = evidence_sign(bank, requests, n, receipts);
    for (size_t i = 0; i < n; i++) {
        struct post      *p = (struct post *)requests[i];
        const enum gz_err mine = e == GZ_OK ? answer(p, buf_bytes(&receipts[i])) : e;
        let_go(p);
        http_answer(p->r, mine);
        buf_fini(&receipts[i]);
    }
}

void evidence_answer_posts(struct evidence_site *s, struct intake_request *const *requests,
                           size_t n)
{
    for (size_t at = 0; at < n; at += EVIDENCE_SIGNED_MAX)
        answer_lot(s->o.bank, requests + at,
                   n - at < EVIDENCE_SIGNED_MAX ? n - at : EVIDENCE_SIGNED_MAX);
}

/* --- the request ------------------------------------------------------------------------------ */

/* Before anything is read. */
enum gz_err evidence_post_open(void *ctx, const struct http_request *r, struct http_reply *reply,
                               void **state)
{
    struct post *p = calloc(1, sizeof *p);
    bool         is_multipart;
    if (p == NULL) return GZ_MEMORY;
    p->site = ctx;
    p->r = r;
    p->reply = reply;
    *state = p;
    TRY(evidence_check_caller(r, reply));
    if (reply->status == 0) TRY(evidence_body_check(r, &form, &is_multipart, reply));
    if (reply->status != 0) return GZ_OK;
    if (!is_multipart && r->declared > JSON_ITEM_MAX)
        return refuse(p, PROBLEM_TOO_LARGE, EVIDENCE_ITEM_TOO_LARGE);
    if (outage_is_on() || signer_is_down(p->site->o.bank->receipt_signer))
        return refuse(p, PROBLEM_BUSY, NULL);
    return evidence_body_begin(r, &form, ctx, &p->received, reply);
}

enum gz_err evidence_post_take(void *state, struct bytes piece, struct http_reply *reply)
{
    struct post *p = state;
    return evidence_body_add(p->r->id, &p->received, piece, reply);
}

void evidence_post_close(void *state)
{
    struct post *p = state;
    let_go(p);
    evidence_body_fini(&p->body);
    received_body_fini(&p->received);
    free(p);
}

/* The item, where the reply says nothing. */
static enum gz_err read_item(struct post *p)
{
    TRY(evidence_body_read(p->r, &form, &p->received, &p->body, p->reply));
    if (p->reply->status != 0) return GZ_OK;
    if (p->body.text.n > JSON_ITEM_MAX)
        return refuse(p, PROBLEM_TOO_LARGE, EVIDENCE_ITEM_TOO_LARGE);
    TRY(take_key(p));
    if (p->reply->status != 0) return GZ_OK;
    TRY(evidence_take_reader(p->site, &p->reader));
    TRY(json_item_read(p->reader, p->body.text, 0, clock_now(), evidence_body_parts(&p->body),
                       &p->item));
    evidence_check_source(p->r, &p->item);
    if (p->item.defects_n > 0) return refuse_item(p);
    if (p->body.multipart != NULL && !multipart_is_all_used(p->body.multipart))
        return refuse(p, PROBLEM_MULTIPART, "有 files 未引用的部分，请删去，或在 files 中写明");
    return GZ_OK;
}

enum gz_err evidence_post(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    struct post *p = r->upload;
    (void)ctx;
    p->request.item = &p->item;
    const enum gz_err e = read_item(p);
    if (e == GZ_OK && reply->status == 0) {
        intake_queue_add(p->site->o.queue, &p->request); /* evidence_answer_posts */
        return GZ_OK;
    }
    let_go(p);
    http_answer(r, e);
    return GZ_OK;
}

enum gz_err evidence_post_check(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    const struct evidence_site      *s = ctx;
    struct post                     *p = r->upload;
    DEFER(record_fini) struct record earlier = {0};
    p->is_dry_run = true;
    p->request.item = &p->item;
    TRY(read_item(p));
    if (reply->status != 0) return GZ_OK;
    DB_SESSION(db, s->o.bank->pool);
    TRY(record_dry_run(s->o.bank, db, &p->item, clock_now(), &p->request.answer));
    if (p->request.answer.record_id != 0) {
        TRY(record_get_id(db, p->request.answer.record_id, &earlier));
        memcpy(p->request.record.uuid, earlier.uuid, sizeof p->request.record.uuid);
    }
    return answer(p, (struct bytes){0});
}
