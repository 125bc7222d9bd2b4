#include "app/litigation/lists/filed_case_list_row.h"

#include <string.h>

#include "host/json_object_builder.h"
#include "host/json_type_conversions.h"
#include "litigation/case_registration_correction.h"
#include "litigation/court_filing_state.h"
#include "store/litigation/bank_sync_state_with_court.h"

enum gz_err court_filing_rules_read(struct db *db, json_t **out)
{
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(db, &feed));
    if (feed.court_rules.n > 0) *out = json_parse(buf_bytes(&feed.court_rules));
    if (*out == NULL) *out = json_object();
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

const char *court_reason_label(const json_t *rules, const char *code)
{
    const char *label =
        code == NULL ? NULL
                     : json_string_value(json_object_get(json_object_get(rules, "labels"), code));
    if (label != NULL) return label;
    /* The reason code "changed" (the loan's records have changed) comes from the bank, so the
     * courts' rules have no label for it. */
    if (code != NULL && strcmp(code, "changed") == 0) return "记录有变更";
    /* A court without an API publishes no labels, so the built-in ones apply. */
    return code == NULL ? "" : court_filing_state_label_by_name(code);
}

static json_t *join_reason_labels(const json_t *rules, const json_t *reasons)
{
    DEFER(buf_fini) struct buf text = {0};
    (void)buf_addf(&text, "%zu 处：", json_array_size(reasons));
    for (size_t i = 0; i < json_array_size(reasons); i++) {
        const char *code = json_string_value(json_object_get(json_array_get(reasons, i), "code"));
        (void)buf_add_all(&text, i == 0 ? "" : "、", court_reason_label(rules, code));
    }
    return json_stringn((const char *)text.p, text.n);
}

/* Returns true if the request for a supplement is free text from a court's website, and not a list
 * of codes. */
static bool is_supplement_request_free_text(const json_t *reasons)
{
    const char *code = json_string_value(json_object_get(json_array_get(reasons, 0), "code"));
    return code != NULL && strcmp(code, "site") == 0;
}

/* Returns the row's status text: the case number, or a few words on what the case is waiting
 * for. */
static json_t *case_status_text(const json_t *rules, const struct suit_status *s)
{
    const struct court_status *status = s->status;
    const json_t              *reasons = status->supplement.reasons;
    const enum suit_stage      stage = s->progress.stage;
    if (!s->is_filed) return json_string("复核通过，待提交");
    if (s->entered_outcome != NULL && stage != STAGE_UNRECORDED)
        return json_string(s->entered_outcome);
    if (s->is_withdrawing && stage != STAGE_UNRECORDED && stage != STAGE_WITHDRAWN)
        return json_string("撤诉申请已提交，待法院办理");
    if (s->progress.filing_state == FILING_HELD) return json_string("法院未收件，点击查看原因");
    if (s->progress.filing_state == FILING_UNKNOWN)
        return json_string("正在向法院查询，不会重复提交");
    if (s->progress.is_on_hold) return json_string("暂缓提交，点击查看原因");
    if (filed_suit_is_being_sent(s->progress)) return json_string("正在提交法院");
    switch (stage) {
    case STAGE_SUPPLEMENT:
        return is_supplement_request_free_text(reasons) ? json_string("点击查看补正要求")
                                                        : join_reason_labels(rules, reasons);
    case STAGE_RECEIVED:
        if (s->changes_deadline.year != 0) return json_string("记录有变更，点击查看处理方法");
        return json_string(
            docket_find_last_entry(&status->progress.docket, DOCKET_BIT(APPROVED), 0) != NULL
                ? "已同意立案，待分配案号"
                : "待法院审查");
    case STAGE_REJECTED:
    case STAGE_WITHDRAWN:
        if (court_status_is_dismissed(status)) return json_string(DISMISSED_WORDS);
        return json_string(status->state_name[0] == 0
                               ? "未提交至法院"
                               : court_reason_label(rules, status->state_name));
    default: return json_string(status->case_number);
    }
}

/* Returns the date by which the bank has to act on the case; year 0 if there is none. */
static struct date next_deadline_for_bank(const struct suit_status *s)
{
    if (s->entered_outcome != NULL) return (struct date){0};
    if (s->progress.stage == STAGE_FEE ||
        (s->unconfirmed_fee_text != NULL && money_fen(court_status_unpaid_fee(s->status)) > 0))
        return s->status->fee.due_by;
    const struct date asked = s->status->supplement.due_by;
    return asked.year != 0 || s->progress.filing_state == FILING_HELD ? asked : s->changes_deadline;
}

bool case_needs_bank_action(const struct suit_status *s)
{
    if (!s->is_filed || s->open_tasks != 0) return true;
    const enum suit_stage_shown_in_api stage = filed_suit_stage_as_shown_in_api(s->progress);
    return stage == CASE_UNSENT || stage == CASE_SUPPLEMENT || stage == CASE_FEE;
}

json_t *case_row_json(const json_t *rules, const struct inputs_for_filed_case_list_row *c)
{
    const struct suit_status *s = c->status;
    const char               *stage =
        s->is_filed ? name_of_suit_stage_shown_in_api(filed_suit_stage_as_shown_in_api(s->progress))
                    : "ready";

    json_t *row = JSON_OBJECT_OF(PUT("reference", c->reference), PUT("batch", s->batch),
                                 PUT("stage", stage), PUT("says", case_status_text(rules, s)),
                                 PUT("total", c->total), PUT("fee_open", s->unpaid_fee),
                                 PUT_IF_ANY("fee_sent", s->unconfirmed_fee_text),
                                 PUT("due_on", json_of_date_or_null(next_deadline_for_bank(s))),
                                 PUT("received_on", json_of_date_or_null(s->status->received_on)),
                                 PUT("review_by", json_of_date_or_null(s->status->accept_by)));
    json_object_set_new(row, "has_task", json_boolean(s->open_tasks != 0));
    json_object_set_new(row, "waits_for_bank", json_boolean(case_needs_bank_action(s)));
    if (!s->is_filed && c->is_changed) {
        json_object_set_new(row, "says", json_string("起草后记录有变更，不能提交"));
        json_object_set_new(row, "is_changed", json_true());
    }
    if (s->status->fee.is_charged)
        json_object_set_new(row, "fee", json_of_money(s->status->fee.amount));
    static const char *const members[] = {"borrower", "contract_no", "court"};
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        json_t *v = json_object_get(c->overview, members[i]);
        if (v != NULL) json_object_set(row, members[i], v);
        else json_object_set_new(row, members[i], json_string(""));
    }
    return row;
}
