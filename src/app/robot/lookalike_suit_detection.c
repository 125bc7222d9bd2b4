#include "app/robot/lookalike_suit_detection.h"

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/website_filing.h"

static enum gz_err append_receipt_number(void *ctx, const char *receipt)
{
    return json_append(ctx, json_string(receipt));
}

static const json_t *filing_parameters_of_task(const json_t *task_json)
{
    return json_object_get(json_object_get(task_json, "parameters"), "申请");
}

/* Returns whether two suits have the same defendants and amount claimed. A robot cannot tell such
 * suits apart on the court's website. */
static bool are_suits_alike(const json_t *a, const json_t *b)
{
    static const char *const members[] = {"被告名单", "标的额"};
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        const json_t *own = json_object_get(a, members[i]);
        if (own == NULL || !json_equal(own, json_object_get(b, members[i]))) return false;
    }
    return true;
}

struct similar_suit_search {
    const struct robot_task_context *o;
    const json_t                    *application;
    struct buf                      *why;
};

bool robot_task_may_have_submitted(const json_t *task_json)
{
    return json_object_size(json_object_get(json_object_get(task_json, "saved"), "begun")) > 0;
}

/* Checks one other filing task that has no receipt number from the court yet. If its suit looks
 * like the one to be filed now, writes a message that the new task must wait. */
static enum gz_err detect_similar_pending_suit(void *ctx, int64_t task)
{
    const struct similar_suit_search        *x = ctx;
    DEFER(robot_task_fini) struct robot_task t = {0};
    DEFER(json_unref) json_t                *text = NULL;
    TRY(robot_task_get(x->o->db, task, &t));
    const enum gz_err e = robot_task_decrypt(x->o, &t, &text);
    if (e != GZ_OK) return e == GZ_ERASED ? GZ_OK : e;
    if (x->why->n > 0 || !robot_task_may_have_submitted(text) ||
        !are_suits_alike(x->application, filing_parameters_of_task(text)))
        return GZ_OK;
    return buf_addf(x->why,
                    "合同 %s 的案件与本案被告、标的额均相同，提交后尚未获取收件编号："
                    "待该案查明后再办理本案",
                    json_string_value(json_object_get(text, "contract_no")));
}

enum gz_err add_other_suits_receipt_numbers_to_task(const struct robot_task_context *o,
                                                    const struct flow               *f,
                                                    const struct robot_task *t, json_t *task_json,
                                                    struct buf *why)
{
    struct similar_suit_search x = {o, filing_parameters_of_task(task_json), why};
    const struct filter_for_other_filings_on_same_website asker = {
        f->system, bytes_str(t->external_login), t->id};
    json_t *receipts = json_array();
    TRY(json_put(json_object_get(task_json, "parameters"), "别件编号", receipts));
    if (f->purpose != FLOW_FILE) return GZ_OK;
    TRY(list_website_receipts_of_other_filings(o->db, &asker, append_receipt_number, receipts));
    TRY(list_website_receipts_of_duplicate_filings(o->db, f->system, append_receipt_number,
                                                   receipts));
    return x.application == NULL ? GZ_OK
                                 : list_other_robot_tasks_without_receipt(
                                       o->db, &asker, detect_similar_pending_suit, &x);
}
