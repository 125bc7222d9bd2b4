#include "api/litigation/case_route.h"

#include <stdlib.h>
#include <string.h>

#include "api/litigation/case_json.h"
#include "api/litigation/filing_json.h"
#include "api/person_request.h"
#include "app/litigation/filing/file_suit.h"
#include "app/litigation/filing/found_filings.h"
#include "app/litigation/filing/review_suit.h"
#include "core/base64.h"
#include "host/host.h"
#include "host/json_ref.h"

static void unlock_site(pthread_mutex_t **lock)
{
    pthread_mutex_unlock(*lock);
}

/* --- acts ------------------------------------------------------------------------------------- */

static enum gz_err act_list(struct case_site *site, const struct account *who,
                            const json_t *request, json_t **answer, struct buf *why)
{
    (void)who, (void)request, (void)why;
    return case_list_json(&site->l, clock_now(), answer);
}

static enum gz_err act_show(struct case_site *site, const struct account *who,
                            const json_t *request, json_t **answer, struct buf *why)
{
    (void)who;
    return case_show_json(&site->l, request_text(request, "reference"),
                          json_is_true(json_object_get(request, "papers")), answer, why);
}

static enum gz_err act_draft(struct case_site *site, const struct account *who,
                             const json_t *request, json_t **answer, struct buf *why)
{
    return case_draft_json(&site->l, who, request, answer, why);
}

static enum gz_err act_review(struct case_site *site, const struct account *who,
                              const json_t *request, json_t **answer, struct buf *why)
{
    const struct bytes       act = request_text(request, "act");
    const struct suit_review r = {
        .act = bytes_eq(act, BYTES_LIT("approve"))  ? SUIT_APPROVE
               : bytes_eq(act, BYTES_LIT("return")) ? SUIT_RETURN
                                                    : SUIT_DROP,
        .reference = request_text(request, "reference"),
        .version = (uint64_t)json_integer_value(json_object_get(request, "version")),
        .is_confirmed = json_is_true(json_object_get(request, "confirm")),
        .reason = request_text(request, "reason")};
    TRY(suit_review(&site->l, who, &r, clock_now(), why));
    return case_show_json(&site->l, r.reference, false, answer, why);
}

/* --- at the court ----------------------------------------------------------------------------- */

static enum gz_err act_check(struct case_site *site, const struct account *who,
                             const json_t *request, json_t **answer, struct buf *why)
{
    (void)who;
    return suit_check_filing(&site->l, site->court, request_text(request, "reference"), answer,
                             why);
}

static enum gz_err act_status(struct case_site *site, const struct account *who,
                              const json_t *request, json_t **answer, struct buf *why)
{
    (void)who;
    TRY(filings_json(site->l.db, request_text(request, "reference"), answer, why));
    TRY(filings_add_changes(&site->l, *answer));
    const bool wants_papers = json_is_true(json_object_get(request, "papers"));
    return wants_papers ? filings_add_papers(site->l.bank, site->l.db, *answer) : GZ_OK;
}

static enum gz_err act_file(struct case_site *site, const struct account *who,
                            const json_t *request, json_t **answer, struct buf *why)
{
    DEFER(json_unref) json_t *answers = NULL;
    const struct bytes        reference = request_text(request, "reference");
    TRY(suit_supplement_answers(&site->l, reference, &answers));
    TRY(suit_file(&site->l, who, reference, request_text(request, "batch"), why));
    site->filed(site->ctx);
    TRY(act_status(site, who, request, answer, why));
    return answers == NULL || json_object_set(*answer, "answers", answers) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err act_withdraw(struct case_site *site, const struct account *who,
                                const json_t *request, json_t **answer, struct buf *why)
{
    DEFER(buf_fini) struct buf pdf = {0};
    const struct bytes         text = request_text(request, "request");
    TRY(buf_reserve(&pdf, base64_decoded_max(text.n)));
    const enum gz_err e = base64_decode(BASE64_STD_PADDED, text, pdf.p, pdf.cap, &pdf.n);
    if (e != GZ_OK) (void)buf_add_str(why, "request: Base64");
    TRY(e);
    TRY(suit_withdraw(&site->l, who, request_text(request, "reference"), buf_bytes(&pdf), why));
    site->filed(site->ctx);
    return act_status(site, who, request, answer, why);
}

static enum gz_err act_done(struct case_site *site, const struct account *who,
                            const json_t *request, json_t **answer, struct buf *why)
{
    const struct bytes reference = request_text(request, "reference");
    const struct bytes task = request_text(request, "task");
    TRY(found_state_is_open(found_state_named(task))
            ? found_filing_settle(site->l.db, who, reference, why)
            : filing_finish_task(site->l.db, reference, task, why));
    return filings_json(site->l.db, (struct bytes){0}, answer, why);
}

/* The filer takes it over as soon as the court answers. */
static enum gz_err act_take(struct case_site *site, const struct account *who,
                            const json_t *request, json_t **answer, struct buf *why)
{
    TRY(found_filing_assign(&site->l, who, request_text(request, "reference"),
                            request_text(request, "contract_no"), why));
    site->list_court(site->ctx);
    return filings_json(site->l.db, (struct bytes){0}, answer, why);
}

static const struct {
    const char *name;
    enum gz_err (*run)(struct case_site *site, const struct account *who, const json_t *request,
                       json_t **answer, struct buf *why);
    bool needs_court;
} acts[] = {
    {"list", act_list, false},        {"show", act_show, false},     {"draft", act_draft, false},
    {"approve", act_review, false},   {"return", act_review, false}, {"drop", act_review, false},
    {"check", act_check, true},       {"file", act_file, true},      {"status", act_status, false},
    {"withdraw", act_withdraw, true}, {"done", act_done, false},     {"take", act_take, true}};

static enum gz_err run_act(struct case_site *site, const json_t *request, json_t **answer,
                           struct buf *why)
{
    const struct bytes act = request_text(request, "act");
    struct account     who;
    if (site->l.settings == NULL) {
        (void)buf_add_str(why, "没有诉讼设置：请在银行配置的 suits 一项写明设置文件");
        return GZ_MISSING;
    }
    DEFER(unlock_site) pthread_mutex_t *held = &site->lock;
    pthread_mutex_lock(held);
    site->l.turn = held;
    TRY(request_log_in(site->l.db, request, clock_now(), &who, why));
    for (size_t i = 0; i < COUNT_OF(acts); i++) {
        if (!bytes_eq(act, bytes_str(acts[i].name))) continue;
        if (!acts[i].needs_court || site->court != NULL)
            return acts[i].run(site, &who, request, answer, why);
        (void)buf_add_str(why, "没有设置法院平台：请在银行配置中写明 court_url 等各项");
        return GZ_MISSING;
    }
    (void)buf_add_str(why, "act: list, show, draft, approve, return, drop, check, file, status, "
                           "withdraw, done or take");
    return GZ_MALFORMED;
}

enum gz_err case_handle(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    DEFER(json_unref) json_t  *request = json_loadb((const char *)r->body.p, r->body.n, 0, NULL);
    DEFER(json_unref) json_t  *answer = NULL;
    DEFER(buf_fini) struct buf why = {0};
    const enum gz_err          e = run_act(ctx, request, &answer, &why);
    return request_answer(e, answer, &why, reply);
}
