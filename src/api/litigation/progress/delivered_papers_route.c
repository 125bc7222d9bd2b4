#include "api/litigation/progress/delivered_papers_route.h"

#include <string.h>

#include "api/page_form_upload.h"
#include "app/decision_paper.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "intake/original.h"
#include "litigation/judged/delivered_paper.h"
#include "litigation/loan_event.h"

/* Each paper costs two child processes, and one request must not hold a thread for long. */
enum { DELIVERY_FILES_MAX = 20, DELIVERY_DEFENDANTS_MAX = 60 };
enum { STAMP_TEXT_MAX = 60 }; /* the bytes of text that a scanner puts on a page */

static bool decode_names(const json_t *list, struct memory_pool *pool, struct delivery_names *out)
{
    JSON_EACH(name, list) {
        const char *text = json_string_value(name);
        if (text == NULL) return false;
        POOL_APPEND(pool, *out, &text);
    }
    return true;
}

/* The texts of *out belong to `body`. */
static enum gz_err decode_delivery(const json_t *body, struct memory_pool *pool,
                                   struct delivery *out, struct buf *why)
{
    const json_t *cases = json_object_get(body, "cases");
    out->event = loan_event_kind_from_name(json_member_bytes(body, "event"));
    if (out->event == EVENT_UNKNOWN)
        return refuse(why, GZ_MALFORMED, "事项类型不存在：请从“登记进展”中选择");
    if (json_array_size(cases) == 0 || json_array_size(cases) > DELIVERY_CASES_MAX)
        return refusef(why, GZ_MALFORMED, "每次请选择 1 至 %d 件案件", DELIVERY_CASES_MAX);
    JSON_EACH(one, cases) {
        struct delivery_case c = {.case_number = ""};
        json_t              *names = NULL;
        if (json_unpack(one, "{s?s, s?s, s?o}", "case_no", &c.case_number, "enforcement_no",
                        &c.enforcement_number, "defendants", &names) != 0 ||
            !decode_names(names, pool, &c.defendants) || c.defendants.n > DELIVERY_DEFENDANTS_MAX)
            return refusef(why, GZ_MALFORMED, "每案请列出案号和被告的姓名，被告至多 %d 名",
                           DELIVERY_DEFENDANTS_MAX);
        POOL_APPEND(pool, out->cases, &c);
    }
    if (!decode_names(json_object_get(body, "other_borrowers"), pool, &out->other_borrowers))
        return refuse(why, GZ_MALFORMED, "未勾选案件的借款人须为姓名");
    return pool_check_for_failed_allocation(pool);
}

static json_t *unread_paper_json(const char *outcome, struct bytes why)
{
    return JSON_OBJECT_OF(PUT("outcome", outcome), PUT("cases", json_array()), PUT("why", why));
}

static enum gz_err append_match(const struct delivery *d, const struct decision_paper *paper,
                                json_t *list)
{
    static const char *const    outcomes[] = {[DELIVERY_UNUSED] = "unused",
                                              [DELIVERY_MATCHED] = "matched",
                                              [DELIVERY_UNDECIDED] = "undecided",
                                              [DELIVERY_BUNDLED] = "faulty"};
    DEFER(json_unref) json_t   *fitting = json_array();
    DEFER(buf_fini) struct buf  why = {0};
    const struct case_number   *number = &paper->heading.number;
    const struct delivery_match match = delivered_paper_match(&paper->heading, d);
    if (judgment_heading_check_one_case(&paper->heading, &why) == GZ_MEMORY) return GZ_MEMORY;
    if (match.doubt != NULL) TRY(buf_add_str(&why, match.doubt));
    for (size_t i = 0; i < d->cases.n; i++)
        if (match.fits[i]) TRY(json_append(fitting, json_integer((json_int_t)i)));
    const bool is_proposed = match.outcome != DELIVERY_UNUSED && !number->is_several &&
                             delivered_paper_brings_number(d->event);
    return json_append(list,
                       JSON_OBJECT_OF(PUT("outcome", outcomes[match.outcome]),
                                      PUT("cases", json_incref(fitting)), PUT("sm3", paper->sm3),
                                      PUT_IF(number->is_known, "case_no", number->printed),
                                      PUT_IF(why.n > 0, "why", buf_bytes(&why)),
                                      PUT("is_number_proposed", json_boolean(is_proposed))));
}

/* OCR would take minutes for the leaflets of one delivery, so a person places each scan. */
static enum gz_err append_paper(const struct delivery *d, struct bytes file, json_t *list,
                                struct buf *why)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    DEFER(buf_fini) struct buf                       fault = {0};
    if (file.n > ORIGINAL_COURT_MAX)
        return json_append(list, unread_paper_json("faulty", BYTES_LIT("超过 20 MB：请压缩")));
    const enum gz_err e = decision_paper_read_without_ocr(file, &paper, &fault);
    if (e == GZ_MALFORMED) return json_append(list, unread_paper_json("faulty", buf_bytes(&fault)));
    if (e != GZ_OK) TRY(buf_add(why, buf_bytes(&fault)));
    TRY(e);
    const struct judgment_heading *head = &paper.heading;
    if (strlen(head->opening) <= STAMP_TEXT_MAX && head->title == TITLE_OTHER &&
        head->other_title[0] == 0)
        return json_append(list, unread_paper_json("undecided", BYTES_LIT("扫描件，无法识别")));
    return append_match(d, &paper, list);
}

static enum gz_err post_delivered_papers(void *, struct page_call *call, json_t **answer)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct delivery                     d = {0};
    DEFER(json_unref) json_t           *papers = json_array();
    struct bytes                        file;
    TRY(decode_delivery(call->body, &pool, &d, &call->why));
    if (page_call_get_uploaded_file(call, "paper", DELIVERY_FILES_MAX + 1, &file))
        return refusef(&call->why, GZ_MALFORMED, "每次至多识别 %d 个文件", DELIVERY_FILES_MAX);
    for (size_t i = 1;
         i <= DELIVERY_FILES_MAX && page_call_get_uploaded_file(call, "paper", i, &file); i++)
        TRY(append_paper(&d, file, papers, &call->why));
    return json_assign_or_fail_if_null(answer, json_pack("{s:O}", "papers", papers));
}

const struct page_route delivered_papers_route = {"POST /api/delivered-papers",
                                                  post_delivered_papers};
