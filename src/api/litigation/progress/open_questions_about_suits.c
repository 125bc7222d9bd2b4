#include "api/litigation/progress/open_questions_about_suits.h"

#include <string.h>

#include "api/litigation/progress/discrepancy_question_to_staff.h"
#include "api/litigation/suit/missing_day_action.h"
#include "api/ui_action_button.h"
#include "api/page_form_upload.h"
#include "app/litigation/deadline/enforcement_progress.h"
#include "app/litigation/deadline/needless_freezes.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/entry_parser.h"
#include "app/litigation/history/course/presumed_effect.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/suit_fees.h"
#include "app/litigation/lists/todo_next_step.h"
#include "base/chinese_date.h"
#include "host/json_ref.h"
#include "host/json_object_builder.h"
#include "base/wiped_buf.h"

struct loan_suit_list_builder {
    const struct loan_history *history;
    json_t                    *list;
};

static enum gz_err add_suit_to_list_of_loan_suits(void *ctx, const struct suit_metadata *s)
{
    const struct loan_suit_list_builder *x = ctx;
    const struct loan_event *end = suit_event_ending_without_judgment(x->history, s->reference);
    const bool               is_in_hand = s->state != SUIT_DROPPED && s->state != SUIT_DRAFTING;
    if (!is_in_hand && end == NULL) return GZ_OK;
    json_t *row = json_pack("{s:s, s:s, s:s*}", "reference", s->reference, "name",
                            suit_case_number_or_reference(x->history, s->reference), "end",
                            end == NULL ? NULL : suit_end_title(end));
    json_member_set(row, "paid_on",
                    bytes_str(iso_date_text_of(
                                  loan_history_suit_by_reference(x->history, s->reference)->paid_on)
                                  .text));
    return json_array_insert_new(x->list, 0, row) == 0 ? GZ_OK : GZ_MEMORY;
}

json_t *loan_suit_list_json(struct db *db, const struct loan_deadlines *loan)
{
    DEFER(json_unref) json_t     *list = json_array();
    struct loan_suit_list_builder x = {loan->history, list};
    if (suit_list_metadata_of_loan(db, loan->facts.matter_id, add_suit_to_list_of_loan_suits, &x) !=
        GZ_OK)
        return NULL;
    return json_incref(list);
}

struct suit_question_builder {
    const struct loan_deadlines     *loan;
    const struct suit_in_history    *suit;
    struct memory_pool              *pool;
    struct unresolved_suit_questions list;
};

static void add_question_to_staff_about_suit(struct suit_question_builder *x, const char *title,
                                             const char *message, const char *answering_events)
{
    const struct unresolved_suit_question q = {x->suit->reference, title, message,
                                               .answering_events = answering_events};
    POOL_APPEND(x->pool, x->list, &q);
}

/* Returns `prefix` + the name of the defendant with this key + `suffix`. */
static const char *format_with_defendant_name(const struct suit_question_builder *x,
                                              const char *prefix, const char *party_key,
                                              const char *suffix)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct party_in_history   *party = loan_history_party_by_key(x->loan->history, party_key);
    x->pool->has_failed |=
        buf_add_all(&text, prefix, party->key[0] == 0 ? "被告" : party->label, suffix) != GZ_OK;
    return pool_copy_string(x->pool, buf_bytes(&text));
}

/* Adds questions for staff about gaps in the docket that prevent calculating a deadline. One gap is
 * a court's request for more material without a due date; another is an unrecognised entry. */
static void add_questions_about_incomplete_docket(struct suit_question_builder *x)
{
    const char              *reference = x->suit->reference;
    const struct loan_event *asked =
        suit_last_event_of_kinds(x->loan->history, reference, ON(SUPPLEMENT_DUE));
    if (deadline_rows_find(&x->loan->rows, LAST_DAY_SUPPLEMENT, reference) != NULL &&
        asked != NULL &&
        days_since_1970_or_zero(asked->until) ==
            days_since_1970_or_zero(x->suit->course.assumed_until))
        add_question_to_staff_about_suit(x, "请确认补正期限",
                                         "法院未写明补正期限，暂按七日计算。请向法院确认后登记。",
                                         "supplement_due");
    if (x->suit->course.unread > 0 &&
        suit_event_ending_without_judgment(x->loan->history, reference) == NULL)
        add_question_to_staff_about_suit(
            x, "请补登案件进展", "法院发来的部分进展无法识别，可能遗漏期限。请对照法院文书登记。",
            "served proof_due hearing decision_served");
}

static void add_questions_on_unserved_defendants(struct suit_question_builder *x)
{
    const char *remedy =
        x->suit->course.unserved_on.year != 0
            ? "。已查明新地址的，请先更正地址，再起草申请书告知法院；无法查明的，请申请公告送达。"
            : "。此后已提交变更申请；其中未载明新地址的，仍须告知法院。";
    POOL_EACH(unserved, x->suit->course.unserved) {
        const char *message =
            format_with_defendant_name(x, "法院文书未能送达", unserved->party_id, remedy);
        const struct unresolved_suit_question q = {x->suit->reference, "请核对被告的地址", message,
                                                   "served",
                                                   .unserved_party_key = unserved->party_id};
        POOL_APPEND(x->pool, x->list, &q);
    }
}

/* Returns whether a suit is decided but the date on which the judgment became final is unknown. The
 * deadline for enforcement cannot be calculated then. */
static bool lacks_finality_date(const struct loan_deadlines *loan, const char *suit)
{
    static const enum deadline_code signs[] = {LAST_DAY_JUDGMENT, LAST_DAY_APPEAL,
                                               LAST_DAY_APPEAL_TRIAL, LAST_DAY_RETRIAL,
                                               LAST_DAY_ENFORCE};
    if (presumed_effect_is_awaited(loan->history, suit))
        return deadline_rows_find(&loan->rows, LAST_DAY_APPEAL, suit) == NULL;
    for (size_t i = 0; i < COUNT_OF(signs); i++)
        if (deadline_rows_find(&loan->rows, signs[i], suit) != NULL) return false;
    return deadline_rows_find(&loan->rows, LAST_DAY_LIMITATION, suit) != NULL &&
           suit_last_event_of_kinds(loan->history, suit, ON(DECIDED) | ON(DECISION_SERVED)) != NULL;
}

static void add_question_on_end_of_freeze(struct suit_question_builder *x)
{
    const struct unresolved_suit_question q = {x->suit->reference, "请补齐查封到期日",
                                               "到期日不详，查封随时可能到期。请对照法院文书补填。",
                                               "preserved released", .is_about_freezes = true};
    if (unknown_days_needed(x->loan->history, x->suit->reference) & UNKNOWN_FREEZE_END)
        POOL_APPEND(x->pool, x->list, &q);
}

static void add_question_on_how_suit_ended(struct suit_question_builder *x)
{
    const size_t   at = x->list.n;
    const unsigned days = unknown_days_needed(x->loan->history, x->suit->reference);
    if (days & UNKNOWN_EFFECT)
        add_question_to_staff_about_suit(
            x, days & UNKNOWN_DECISION ? "请补齐裁判日和生效日" : "请补齐生效日",
            "缺少生效日，请补填：申请执行的期限可能已过。", "decided settlement_served effective");
    else if (presumed_effect_lacks_receipt_since(x->loan->history, x->suit->reference).year != 0)
        add_question_to_staff_about_suit(x, "请登记判决书的收到日",
                                         todo_next_step_by_id(NEXT_JUDGMENT_RECEIPT)->status_text,
                                         "decision_served effective");
    else if (x->suit->is_end_unknown)
        add_question_to_staff_about_suit(
            x, "请登记结案方式",
            "法院告知本案已结案，但未说明结案方式。登记后方可计算上诉和执行的期限。",
            "decided effective withdrawn dismissed settlement_served");
    else if (x->suit->effect_due_on.year != 0)
        add_question_to_staff_about_suit(
            x, "请确认调解书生效日",
            "调解书自最后一方签收起生效。登记前无法判断对方是否逾期，也不能申请执行。",
            "effective settlement_served");
    else if (lacks_finality_date(x->loan, x->suit->reference))
        add_question_to_staff_about_suit(
            x, "请确认判决生效日",
            "判决生效日尚不明确。登记生效日或各方收到判决书的日期后，方可计算申请执行的期限。",
            "effective decision_served appeal_accepted");
    if (at < x->list.n) x->list.all[at].is_about_end = true;
}

static bool has_frozen_assets_but_no_suit(const struct loan_deadlines *loan)
{
    POOL_EACH(suit, loan->history->suits)
        if (suit_last_event_of_kinds(loan->history, suit->reference, ON(FILED)) != NULL &&
            suit_event_ending_without_judgment(loan->history, suit->reference) == NULL)
            return false;
    return deadline_rows_find(&loan->rows, LAST_DAY_RENEW, NULL) != NULL &&
           deadline_rows_find(&loan->rows, LAST_DAY_SUE, NULL) == NULL;
}

/* `is_frozen` is true until one of the suits that ended without a judgment has the question. */
static void add_question_on_lifting_freezes(struct suit_question_builder *x, bool *is_frozen)
{
    const char *reference = x->suit->reference;
    const bool  has_ended = suit_event_ending_without_judgment(x->loan->history, reference) != NULL;
    bool        is_needless = false;
    POOL_EACH(row, x->loan->rows)
        is_needless |=
            needless_freezes_include(row) && freeze_deadline_concerns_suit(row, reference);
    if (!is_needless && !(has_ended && *is_frozen)) return;
    const char *says = has_ended ? "诉讼已结束，" LIFT_FREEZE : "债务已清偿，" LIFT_FREEZE;
    if (!is_needless)
        says = "诉讼已结束，" LIFT_FREEZE "上诉、执行或同案其他贷款仍需保全的，请照常续行。";
    DEFER(buf_fini) struct buf text = {0};
    x->pool->has_failed |= buf_add_str(&text, says) != GZ_OK ||
                           suit_fees_describe_open_refund(x->suit, &text) != GZ_OK;
    const struct unresolved_suit_question q = {reference, "请申请解除保全",
                                               pool_copy_string(x->pool, buf_bytes(&text)),
                                               "released", .is_about_lifting = true};
    POOL_APPEND(x->pool, x->list, &q);
    *is_frozen = false;
}

static void add_ambiguous_party_question(struct suit_question_builder        *x,
                                         const struct ambiguous_party_record *r)
{
    DEFER(wiped_buf_fini) struct buf message = {0};
    x->pool->has_failed |=
        buf_addf(&message,
                 "%s的“%s”记录写的是“%s”，有多名当事人使用该姓名或名称，或所写的证件号码不符。%s",
                 date_in_chinese(r->on).text, r->kind_label, r->name,
                 r->is_transfer ? "请在“案件动态”中撤销该笔款项，选择付款人后重新登记。"
                                : "指明前，该记录不影响任何人的期限，也不向客户显示。") != GZ_OK;
    const struct unresolved_suit_question q = {"", "请指明当事人",
                                               pool_copy_string(x->pool, buf_bytes(&message)), "",
                                               .ambiguous_record = r};
    POOL_APPEND(x->pool, x->list, &q);
}

struct unresolved_suit_questions list_unresolved_suit_questions(const struct loan_deadlines *loan,
                                                                struct memory_pool          *pool)
{
    struct suit_question_builder x = {loan, .pool = pool};
    bool                         is_frozen = has_frozen_assets_but_no_suit(loan);
    POOL_EACH(check, loan->history->checks) {
        const struct unresolved_suit_question q = question_to_staff_about_discrepancy(check, pool);
        POOL_APPEND(pool, x.list, &q);
    }
    POOL_EACH(suit, loan->history->suits) {
        x.suit = suit;
        add_questions_about_incomplete_docket(&x);
        add_questions_on_unserved_defendants(&x);
        add_question_on_how_suit_ended(&x);
        add_question_on_end_of_freeze(&x);
        add_question_on_lifting_freezes(&x, &is_frozen);
    }
    POOL_EACH(record, loan->history->built->ambiguous_party_records)
        add_ambiguous_party_question(&x, record);
    return x.list;
}

static json_t *suit_page_link_action(const char *reference, const char *label, const char *query)
{
    DEFER(json_unref) json_t *to = json_sprintf("/suits/%s?%s", reference, query);
    return ui_action_button_json(&(struct ui_action_button){
        .key = query, .name = label, .link_path = json_string_value(to)});
}

static json_t *button_to_resolve_ambiguous_party(const struct deadline_action_context *o,
                                                 const struct ambiguous_party_record  *r)
{
    DEFER(json_unref) json_t *parties =
        list_party_note_or_asset_names(o->loan->history, ENTERED_PARTY);
    return ui_action_button_json(&(struct ui_action_button){
        .key = "name_party",
        .extra_body_fields = json_pack("{s:s}", "record", r->record_id),
        .name = "指明当事人",
        .says = "原记录不变，另行登记一条更正记录，写明其证件号码或代码。",
        .fields = FORM_FIELDS({"party", "当事人", TYPED_CHOICE, .options = parties},
                              {"reason", "信息来源", .hint = "例如：对照回执上的地址和签名。"},
                              {"proof", "证明材料", TYPED_FILE, .is_optional = true})});
}

json_t *question_to_staff_about_suit_json(const struct deadline_action_context  *o,
                                          const struct unresolved_suit_question *q)
{
    DEFER(json_unref) json_t *known =
        JSON_OBJECT_OF(PUT("suit", q->suit), PUT_IF_ANY("party", q->unserved_party_key));
    json_t *acts = q->fact_to_verify != NULL
                       ? actions_to_resolve_discrepancy_json(o, q->fact_to_verify)
                       : buttons_to_enter_named_events_json(o, q->answering_events, known);
    if (q->is_about_freezes && account_role_allows(o->who, ACT_SUIT_ENTER))
        missing_day_action_add_for_freezes(o->loan, q->suit, acts);
    if (q->ambiguous_record != NULL && !q->ambiguous_record->is_transfer &&
        account_role_allows(o->who, ACT_SUIT_ENTER))
        json_array_append_new(acts, button_to_resolve_ambiguous_party(o, q->ambiguous_record));
    if (q->unserved_party_key != NULL && account_role_allows(o->who, ACT_SUIT_AMEND)) {
        json_array_insert_new(acts, 0, suit_page_link_action(q->suit, "更正地址", "view=parties"));
        json_array_insert_new(acts, 1,
                              suit_page_link_action(q->suit, "告知法院", "motion=amendment"));
    }
    return JSON_OBJECT_OF(PUT("suit", q->suit), PUT("title", q->title), PUT("says", q->message),
                          PUT("acts", acts));
}
