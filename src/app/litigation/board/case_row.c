#include "app/litigation/board/case_row.h"

#include <string.h>

#include "app/docket.h"
#include "app/litigation/board/board_value.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "litigation/court_correction.h"
#include "litigation/court_state.h"
#include "store/litigation/court_feed.h"

enum gz_err case_rules_read(struct db *db, json_t **out)
{
    DEFER(court_feed_fini) struct court_feed feed = {0};
    TRY(court_feed_get(db, &feed));
    if (feed.policy.n > 0) *out = json_loadb((const char *)feed.policy.p, feed.policy.n, 0, NULL);
    if (*out == NULL) *out = json_object();
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

const char *case_label_of(const json_t *rules, const char *code)
{
    const char *label =
        code == NULL ? NULL
                     : json_string_value(json_object_get(json_object_get(rules, "labels"), code));
    if (label != NULL) return label;
    if (code != NULL && strcmp(code, "changed") == 0) return "记录有变更"; /* the bank's own word */
    return code == NULL ? "" : court_state_label_of(code); /* of a court that has no interface */
}

json_t *case_reasons_of(const json_t *status)
{
    return json_object_get(json_object_get(status, "supplement"), "reasons");
}

static json_t *says_reasons(const json_t *rules, const json_t *reasons)
{
    DEFER(buf_fini) struct buf text = {0};
    (void)buf_addf(&text, "%zu 处：", json_array_size(reasons));
    for (size_t i = 0; i < json_array_size(reasons); i++) {
        const char *code = json_string_value(json_object_get(json_array_get(reasons, i), "code"));
        (void)buf_add_all(&text, i == 0 ? "" : "、", case_label_of(rules, code));
    }
    return json_stringn((const char *)text.p, text.n);
}

/* A site says in one text what is to be mended. */
static bool is_in_own_words(const json_t *reasons)
{
    const char *code = json_string_value(json_object_get(json_array_get(reasons, 0), "code"));
    return code != NULL && strcmp(code, "site") == 0;
}

static bool has_entry(const json_t *status, uint64_t codes)
{
    DEFER(docket_fini) struct docket d = {0};
    return docket_decode(status, &d) == GZ_OK && docket_last(&d, codes, 0) != NULL;
}

/* The case number, or else in a few words what the case waits for. */
static json_t *says_of(const json_t *rules, const struct suit_standing *s)
{
    const char *state = json_string_value(json_object_get(s->status, "state"));
    json_t     *number = json_object_get(s->status, "case_number");
    if (!s->is_filed) return json_string("复核通过，待提交");
    if (s->ruling != NULL && s->stage != CASE_CONCLUDED) return json_string(s->ruling);
    if (s->is_withdrawing && s->stage < CASE_CONCLUDED)
        return json_string("撤诉申请已提交，待法院办理");
    switch (s->stage) {
    case CASE_UNSENT: return json_string("法院未收件，点击查看原因");
    case CASE_SUPPLEMENT:
        return is_in_own_words(case_reasons_of(s->status))
                   ? json_string("点击查看补正要求")
                   : says_reasons(rules, case_reasons_of(s->status));
    case CASE_UNKNOWN: return json_string("正在向法院查询，不会重复提交");
    case CASE_SENDING: return json_string("正在提交法院");
    case CASE_REVIEW:
        if (s->change_due.year != 0) return json_string("记录有变更，点击查看处理方法");
        return json_string(has_entry(s->status, DOCKET_BIT(APPROVED)) ? "已同意立案，待分配案号"
                                                                      : "待法院审查");
    case CASE_STOPPED:
    case CASE_WITHDRAWN:
        if (has_entry(s->status, DOCKET_BIT(DISMISSED))) return json_string(DISMISSED_WORDS);
        return json_string(state == NULL ? "未提交至法院" : case_label_of(rules, state));
    case CASE_FEE:
    case CASE_FILED:
    case CASE_CONCLUDED:
    case CASE_STAGES_N: break;
    }
    return number == NULL ? json_string("") : json_incref(number);
}

/* The day until which the bank has to act. */
static struct date own_deadline(const struct suit_standing *s)
{
    if (s->ruling != NULL) return (struct date){0};
    if (s->stage == CASE_FEE) return board_date(json_object_get(s->status, "fee"), "due_by");
    const struct date asked = board_date(json_object_get(s->status, "supplement"), "due_by");
    return asked.year != 0 || s->stage == CASE_UNSENT ? asked : s->change_due;
}

json_t *case_row_json(const json_t *rules, const struct case_row *c)
{
    const struct suit_standing *s = c->standing;
    const json_t               *fee = json_object_get(s->status, "fee");
    const char                 *stage = s->is_filed ? case_stage_name(s->stage) : "ready";
    json_t *row = json_pack("{s:s, s:s, s:s, s:o, s:o, s:o, s:o}", "reference", c->reference,
                            "batch", s->batch, "stage", stage, "says", says_of(rules, s), "total",
                            json_of_money(c->total), "fee_open", json_of_money(s->fee), "due_on",
                            json_of_date_or_null(own_deadline(s)));
    json_object_set_new(row, "received_on",
                        json_of_date_or_null(board_date(s->status, "received_at")));
    json_object_set_new(row, "review_by", json_of_date_or_null(board_date(s->status, "accept_by")));
    json_object_set_new(row, "has_task", json_boolean(s->told != 0));
    if (!s->is_filed && c->is_changed) {
        json_object_set_new(row, "says", json_string("起草后记录有变更，不能提交"));
        json_object_set_new(row, "is_changed", json_true());
    }
    if (fee != NULL) json_object_set(row, "fee", json_object_get(fee, "amount"));
    static const char *const members[] = {"borrower", "contract_no", "court"};
    for (size_t i = 0; i < COUNT_OF(members); i++) {
        json_t *v = json_object_get(c->brief, members[i]);
        if (v != NULL) json_object_set(row, members[i], v);
        else json_object_set_new(row, members[i], json_string(""));
    }
    return row;
}
