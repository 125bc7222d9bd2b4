#include "api/litigation/loan/debtor_letter_json.h"

#include <string.h>

#include "api/ui_action_button.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/notice/letter_effect_on_deadlines.h"
#include "app/litigation/notice/compose_debtor_letter.h"
#include "app/litigation/notice/draft_debtor_letters.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "document/court_pdf_layout_helpers.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Returns one letter's row in the list of letters to debtors (API schema NoticeRow). Takes
 * ownership of `since`, the date on which the letter reached `state`. */
static json_t *debtor_letter_row_json(const json_t *letter, enum letter_delivery_status state,
                                      json_t *since)
{
    static const char *const states[] = {[LETTER_WRITTEN] = "written",
                                         [LETTER_SENT] = "sent",
                                         [LETTER_REFUSED] = "refused",
                                         [LETTER_RETURNED] = "returned",
                                         [LETTER_ARRIVED] = "arrived"};
    static const char *const members[] = {"number", "loan", "kind", "to", "to_mark", "borrower"};
    const char              *label = debtor_letter_kind_label(debtor_letter_kind_of_json(letter));
    json_t *row = json_pack("{s:s, s:s, s:o}", "label", label, "state", states[state], "on", since);
    for (size_t i = 0; i < COUNT_OF(members); i++)
        json_object_set(row, members[i], json_object_get(letter, members[i]));
    return row;
}

/* --- listing the letters to debtors with their deadlines -------------------------------------- */

struct debtor_letter_list_builder {
    struct date today;
    json_t     *letters_by_loan; /* Maps each loan's ID to an array of its letters. */
    /* The letters that must still be written, keyed by the letter's kind, a space and the loan's
     * ID. */
    json_t     *letters_to_write;
};

static enum letter_delivery_status letter_state_in_json(const json_t *letter)
{
    return (enum letter_delivery_status)json_member_int(letter, "state");
}

/* Copies a legal deadline, as the due date, to each undelivered letter to the debtor that would
 * meet it. If there is no suitable letter, notes that one must be written. A letter delivered since
 * the period began is suitable too, because the list of deadlines learns of a delivery a moment
 * later. Call this in date order, because a letter's due date is set only once. */
static void set_letter_due_dates_from_deadline(const struct debtor_letter_list_builder *x,
                                               const struct loan_history               *history,
                                               const struct deadline                   *row,
                                               enum debtor_letter_kind                  kind)
{
    const char *loan = history->id;
    bool        is_written = false;
    JSON_EACH(letter, json_object_get(x->letters_by_loan, loan)) {
        if (!letter_affects_deadline(letter, row)) continue;
        const bool has_arrived = letter_state_in_json(letter) == LETTER_ARRIVED;
        is_written |= !has_arrived || strcmp(json_member_str(letter, "since"),
                                             iso_date_text_of(row->from).text) >= 0;
        if (!has_arrived && json_object_get(letter, "due") == NULL)
            json_object_set_new(letter, "due", json_of_date_or_null(row->last));
    }
    DEFER(json_unref) json_t *key = json_sprintf("%s %s", debtor_letter_kind_name(kind), loan);
    if (is_written || json_object_get(x->letters_to_write, json_string_value(key)) != NULL) return;
    json_object_set_new(x->letters_to_write, json_string_value(key),
                        json_pack("{s:s, s:s, s:o}", "loan", loan, "kind",
                                  debtor_letter_kind_name(kind), "due",
                                  json_of_date_or_null(row->last)));
}

static enum gz_err set_letter_due_dates_for_loan(void *ctx, const struct loan_deadlines_view *loan)
{
    const struct debtor_letter_list_builder *x = ctx;
    enum debtor_letter_kind                  kind;
    POOL_EACH(row, loan->todo_rows)
        if (find_letter_kind_to_meet_deadline(loan->history, row, x->today, &kind))
            set_letter_due_dates_from_deadline(x, loan->history, row, kind);
    return GZ_OK;
}

enum gz_err debtor_letter_list_json(const struct debtor_letter_action_context *d,
                                    struct deadline_cache *deadlines, json_t **out)
{
    DEFER(json_unref) json_t *letters = NULL, *by_loan = json_object(), *unwritten = json_object();
    struct debtor_letter_list_builder x = {date_in_beijing(d->now), by_loan, unwritten};
    json_t                           *one;
    const char                       *key;
    size_t                            i;
    TRY(stored_letters_list_recent(d->l, d->permit, x.today, &letters));
    json_array_foreach(letters, i, one) {
        const char *loan = json_member_str(one, "loan");
        if (json_object_get(by_loan, loan) == NULL)
            json_object_set_new(by_loan, loan, json_array());
        json_array_append(json_object_get(by_loan, loan), one);
    }
    TRY(deadline_cache_each_loan(deadlines, d->permit, x.today, set_letter_due_dates_for_loan, &x));
    *out = json_pack("{s:[], s:[], s:i, s:i}", "letters", "unwritten", "write_max",
                     LETTER_LOANS_MAX, "print_max", LETTERS_PRINT_MAX);
    json_array_foreach(letters, i, one) {
        json_t *row = debtor_letter_row_json(one, letter_state_in_json(one),
                                             json_incref(json_object_get(one, "since")));
        json_object_set(row, "due", json_object_get(one, "due"));
        json_array_append_new(json_object_get(*out, "letters"), row);
    }
    json_object_foreach(unwritten, key, one)
        json_array_append(json_object_get(*out, "unwritten"), one);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- the actions that staff can take on a letter to a debtor ---------------------------------- */

static void add_send_letter_actions(const json_t *letter, const char *today, json_t *actions)
{
    const struct form_field tracking[] = {{"tracking", "快递单号", .hint = "支持扫描条码。"},
                                          {"on", "寄出日", TYPED_DAY, .initial_value = today},
                                          {0}};
    const struct form_field signed_for[] = {
        {"on", "签收日", TYPED_DAY, .initial_value = today},
        {"receipt", "回执", TYPED_FILE, .hint = "收件人签字页。"},
        {0}};
    const struct form_field phone[] = {
        {"phone", "手机号", .initial_value = json_member_str(letter, "phone")},
        {"on", "发出日", TYPED_DAY, .initial_value = today},
        {0}};
    const bool                    has_address = json_member_bytes(letter, "address").n > 0;
    const struct ui_action_button actions_by_channel[] = {
        {.key = "post",
         .name = "邮寄",
         .says = "请打印、盖章后交邮，并在面单上写明通知名称和编号。通知随即存证；效力以送达为准。",
         .success_text = "已登记寄出。取得签收回执后，请登记送达。",
         .disabled_reason = has_address ? NULL : "填写地址后方可邮寄。",
         .is_primary = has_address,
         .fields = tracking},
        {.key = "hand",
         .name = "当面送达",
         .says = "请打印、盖章后当面交付，并由收件人在送达回执上签字。通知和回执随即存证。",
         .success_text = "已登记送达。",
         .fields = signed_for},
        {.key = "message",
         .name = "登记短信",
         .says = "本系统不发送短信：请通过本行短信平台发送下方“短信全文”，发送后在此登记。",
         .success_text = "已登记。取得送达报告后，请登记送达。",
         .fields = phone}};
    for (size_t i = 0; i < COUNT_OF(actions_by_channel); i++)
        json_array_append_new(actions, ui_action_button_json(&actions_by_channel[i]));
}

static void add_change_address_action(const json_t *letter, enum letter_delivery_status state,
                                      json_t *actions)
{
    const char                   *address = json_member_str(letter, "address");
    const char                   *unsent = address[0] == 0 ? "填写地址" : "修改地址";
    const struct ui_action_button act = {
        .key = state == LETTER_WRITTEN ? "address" : "again",
        .name = state == LETTER_WRITTEN ? unsent : "更换地址重寄",
        .says = "按今日数据另行起草一份，使用新编号，须重新打印。当事人记录不变。",
        .success_text = "已起草，请打印本通知。",
        .is_primary = state == LETTER_WRITTEN ? address[0] == 0 : state != LETTER_SENT,
        .fields = FORM_FIELDS({"address", "地址", .initial_value = address})};
    json_array_append_new(actions, ui_action_button_json(&act));
}

static void add_delivery_outcome_actions(const struct letter_with_delivery *o, struct date today,
                                         json_t *actions)
{
    const struct voucher_record *report = o->delivery.unmatched_report;
    char                         day[DATE_TEXT_SIZE];
    (void)date_encode(report == NULL ? today : notice_delivery_or_record_date(&o->facts, report),
                      day);
    const struct form_field arrived[] = {
        {"on", "送达日", TYPED_DAY, .initial_value = report == NULL ? NULL : day},
        {"receipt", "回执", TYPED_FILE, .is_optional = report != NULL,
         .hint = "已签字的回执、快递签收记录或短信送达报告。"},
        {0}};
    const struct form_field failed[] = {
        {"on", "拒收日", .type = TYPED_DAY},
        {"receipt", "退件或改退批条", TYPED_FILE, .is_optional = true},
        {0}};
    const struct ui_action_button outcomes[] = {
        {.key = "arrived",
         .name = "登记送达",
         .says = "通知和回执一并存证。请按回执填写送达日：登记后不可删除。",
         .success_text = "已登记送达。",
         .is_primary = o->delivery.state == LETTER_SENT,
         .fields = arrived},
        {.key = "refused",
         .event = "failed",
         .name = "登记拒收",
         .says = "拒收是否视为送达，由法院根据证据认定：期限仍按未送达办理。",
         .fields = failed},
        {.key = "returned",
         .event = "failed",
         .name = "登记未送达",
         .says = "适用于退回、丢失或短信发送失败。期限不变。",
         .fields = &failed[1]}};
    const char *const results[COUNT_OF(outcomes)] = {NULL, "拒收", "未送达"};
    for (size_t i = 0; i < (o->delivery.state == LETTER_SENT ? COUNT_OF(outcomes) : 1); i++) {
        struct ui_action_button act = outcomes[i];
        if (results[i] != NULL) act.extra_body_fields = json_pack("{s:s}", "result", results[i]);
        json_array_append_new(actions, ui_action_button_json(&act));
    }
}

/* Returns why an unsent letter should be redrafted, or NULL if it is up to date. */
static const char *why_letter_is_outdated(const struct letter_with_delivery *o,
                                          const struct loan_history *history, struct date today)
{
    if (o->delivery.state != LETTER_WRITTEN) return NULL;
    if (letter_is_outdated(&o->facts, history, o->letter))
        return "起草后有新的还款、更正或状态变化：尚未寄出的，请重新起草。";
    if (date_to_days(letter_written_date(o->letter)) == date_to_days(today)) return NULL;
    return "本通知非今日起草：尚未打印的，请重新起草。";
}

static json_t *debtor_letter_actions_json(const struct letter_with_delivery *o,
                                          const struct loan_history *history, struct date today)
{
    static const struct ui_action_button rewrite = {.key = "rewrite",
                                                    .name = "按当前记录重新起草",
                                                    .success_text = "已重新起草，请打印本通知。"};
    static const struct ui_action_button drop = {
        .key = "drop", .name = "取消寄送", .says = "本通知不再列出。期限仍在“待办事项”中提醒。"};
    const enum letter_delivery_status state = o->delivery.state;
    json_t                           *actions = json_array();
    char                              day[DATE_TEXT_SIZE];
    if (state == LETTER_ARRIVED) return actions;
    if (state == LETTER_WRITTEN)
        add_send_letter_actions(o->letter, date_encode(today, day), actions);
    else add_delivery_outcome_actions(o, today, actions);
    add_change_address_action(o->letter, state, actions);
    if (why_letter_is_outdated(o, history, today) != NULL ||
        (state == LETTER_WRITTEN && json_object_get(o->letter, "doubt") != NULL))
        json_array_append_new(actions, ui_action_button_json(&rewrite));
    if (state != LETTER_SENT) json_array_append_new(actions, ui_action_button_json(&drop));
    return actions;
}

/* --- building the JSON of one letter to a debtor ---------------------------------------------- */

static json_t *letter_sending_details_json(const struct letter_with_delivery *o)
{
    const struct voucher_record *r = o->delivery.sending;
    if (r == NULL) return NULL;
    const struct voucher_record *newest = o->delivery.outcome != NULL ? o->delivery.outcome : r;
    return json_pack("{s:o*, s:o*, s:o*, s:o, s:b}", "channel",
                     json_of_bytes_unless_empty(loan_field_value(&o->facts, r, "channel")),
                     "target", json_of_bytes_unless_empty(loan_field_value(&o->facts, r, "target")),
                     "tracking",
                     json_of_bytes_unless_empty(loan_field_value(&o->facts, r, "delivery_source")),
                     "record", json_of_bytes_unless_empty(newest->id), "is_reported",
                     o->delivery.unmatched_report != NULL && o->delivery.state != LETTER_ARRIVED);
}

/* Classifies each text line of each row of a letter as "signature", "number" or "text", so that the
 * page can lay it out like the PDF. */
static json_t *letter_line_styles_json(const json_t *rows)
{
    json_t *all = json_array();
    JSON_EACH(row, rows) {
        const char  *text = json_string_value(json_array_get(row, 1));
        json_t      *kinds = json_array();
        struct bytes rest = bytes_str(text == NULL ? "" : text), line;
        while (court_pdf_take_text_line(&rest, &line))
            json_array_append_new(kinds,
                                  json_string(court_pdf_is_signature_line(line) ? "signature"
                                              : court_pdf_is_reference_number_line(line) ? "number"
                                                                                         : "text"));
        json_array_append_new(all, kinds);
    }
    return all;
}

enum gz_err debtor_letter_detail_json(const struct debtor_letter_action_context *d,
                                      const struct letter_with_delivery *o, json_t **out)
{
    static const char *const members[] = {"contract_no", "address", "doubt", "reason", "rows"};
    DEFER(loan_history_free) struct loan_history *history = NULL;
    DEFER(wiped_buf_fini) struct buf              effect = {0};
    const struct date                             today = date_in_beijing(d->now);
    struct date                                   due = {0};
    TRY(loan_history_read(d->l, o->facts.matter_id, today, &history));
    TRY(o->delivery.state == LETTER_ARRIVED
            ? describe_effect_of_delivered_letter(history, o->letter, today, &effect)
            : describe_effect_if_letter_delivered(history, o->letter, today, &due, &effect));
    DEFER(json_unref) json_t *page =
        debtor_letter_row_json(o->letter, o->delivery.state, json_of_date(o->delivery.since));
    for (size_t i = 0; i < COUNT_OF(members); i++)
        json_object_set(page, members[i], json_object_get(o->letter, members[i]));
    json_object_set_new(page, "line_kinds",
                        letter_line_styles_json(json_object_get(o->letter, "rows")));
    json_t *more = json_pack(
        "{s:o, s:o*, s:s*, s:o*, s:o}", "effect", json_of_bytes_unless_empty(buf_bytes(&effect)),
        "due", json_of_date_unless_unset(due), "outdated",
        why_letter_is_outdated(o, history, today), "sent", letter_sending_details_json(o), "acts",
        account_role_allows(d->who, ACT_NOTICE_WRITE)
            ? debtor_letter_actions_json(o, history, today)
            : json_array());
    if (json_object_update_new(page, more) != 0) return GZ_MEMORY;
    *out = json_incref(page);
    return GZ_OK;
}
