#include "app/litigation/motion/kinds/motion_builder.h"

#include <stdio.h>

#include "app/litigation/deadline/enforcement_progress.h"
#include "app/litigation/filing/document_seal_status.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/motion/kinds/corrected_defendants.h"
#include "app/litigation/motion/kinds/motion_document_json.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/loan_claim_calculation.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

void motion_builder_fini(struct motion_builder *d)
{
    json_t *owned[] = {d->form, d->values, d->dependencies, d->text, d->payments, d->kind_data};
    for (size_t i = 0; i < COUNT_OF(owned); i++) json_decref(owned[i]);
    bank_particulars_fini(&d->applicant);
    court_case_file_fini(&d->file);
    judgment_debt_summary_fini(&d->debt);
    *d = (struct motion_builder){0};
}

/* --- checking how far the suit has progressed ------------------------------------------------- */

const struct loan_event *motion_latest_suit_event(const struct motion_builder *d,
                                                  loan_event_set               kind_mask)
{
    return suit_last_event_of_kinds(d->context->history, d->context->suit->reference, kind_mask);
}

bool motion_has_court_decided_suit(const struct motion_builder *d)
{
    const char *state =
        loan_history_suit_by_reference(d->context->history, d->context->suit->reference)->state;
    return suit_has_known_decision(d->context->history, d->context->suit->reference) ||
           strcmp(state, court_filing_state_name(COURT_CONCLUDED)) == 0;
}

bool motion_is_date_before_today(const struct motion_builder *d, struct date day)
{
    return day.year != 0 && date_to_days(day) < date_to_days(d->context->today);
}

enum gz_err motion_check_suit_not_ended(struct motion_builder *d)
{
    if (suit_event_ending_without_judgment(d->context->history, d->context->suit->reference) ==
        NULL)
        return GZ_OK;
    return refuse(d->why, GZ_CONFLICT, "本案在法院已了结：如需继续主张，请重新起诉");
}

/* --- adding fields to a motion's form --------------------------------------------------------- */

/* The bank's seal is placed wherever the keyword SEAL_MARK appears in a document, so a form's
 * answers must not contain that keyword. */
static enum gz_err reject_form_text_with_seal_placeholder(struct form_value *v)
{
    if (memmem(v->text.p, v->text.n, SEAL_MARK, strlen(SEAL_MARK)) == NULL) return GZ_OK;
    return form_reject_value(v, "中请勿填写落款（盖章）：落款由系统在文末生成");
}

enum gz_err motion_add_form_field(struct motion_builder *d, const struct form_field *f,
                                  const char *default_value)
{
    struct form_field field = *f;
    field.check = reject_form_text_with_seal_placeholder;
    field.initial_value = default_value != NULL && default_value[0] != 0 ? default_value : NULL;
    const json_t *previous = json_object_get(d->context->previous_answers, f->key);
    if (json_is_string(previous)) field.initial_value = json_string_value(previous);
    TRY(json_append(json_object_get(d->form, "fields"), form_field_to_json(&field)));
    if (d->answers == NULL) return GZ_OK;
    DEFER(json_unref) json_t    *usual = json_pack("{s:s*}", f->key, field.initial_value);
    DEFER(form_fini) struct form form = {
        .body = usual, .today = d->day, .fonts = d->context->l->fonts};
    if (json_object_get(d->answers, f->key) != NULL) form.body = d->answers;
    form_read_field(&form, &field);
    TRY(form.failure);
    const char *wrong = json_member_str(form.errors, f->key);
    if (wrong[0] == 0) return json_object_update(d->values, form.values) == 0 ? GZ_OK : GZ_MEMORY;
    TRY(buf_add_all(d->why, d->has_invalid_answers ? "。" : "", wrong));
    d->has_invalid_answers = true;
    return GZ_OK;
}

/* --- the facts that a draft motion depends on ------------------------------------------------- */

void motion_watch_fact_for_changes(struct motion_builder *d, const char *key, json_t *value)
{
    json_object_set_new(d->dependencies, key, value != NULL ? value : json_null());
}

enum gz_err motion_read_payments(struct motion_builder *d)
{
    DEFER(loan_claim_fini) struct loan_claim c = {0};
    DEFER(json_unref) json_t                *list = json_array();
    if (d->payments != NULL) return GZ_OK;
    const enum gz_err counted = loan_claim_classify_records_by_loan_note(d->context->facts, &c);
    if (counted != GZ_LIMIT) TRY(counted);
    for (const struct loan_entry *e = c.calculation.entries;
         e < c.calculation.entries + c.calculation.entries_n; e++)
        if (e->kind == LOAN_KIND_REPAYMENT && e->use == LOAN_USE_COUNTS)
            json_array_append_new(
                list, json_pack("[o, I]", json_of_date(date_of_days(e->day)),
                                (json_int_t)loan_sums_total(loan_sums_of_repayment(e))));
    d->payments = json_incref(list);
    return GZ_OK;
}

enum gz_err motion_watch_repayments_for_changes(struct motion_builder *d)
{
    TRY(motion_read_payments(d));
    motion_watch_fact_for_changes(d, "还款记录", json_incref(d->payments));
    return GZ_OK;
}

void motion_watch_repayment_plan_for_changes(struct motion_builder *d)
{
    const int64_t mark = agreed_plan_version_number(&d->context->history->plan);
    if (mark != 0) motion_watch_fact_for_changes(d, "和解方案的履行情况", json_integer(mark));
}

bool motion_watch_bank_account_for_changes(struct motion_builder *d)
{
    const struct branch_repayment_account a =
        suit_settings_repayment_account(d->context->l->settings, d->context->facts);
    if (a.number.n == 0) return false;
    motion_watch_fact_for_changes(d, "收款账户",
                                  json_pack("[o, o, o]", json_of_bytes(a.name),
                                            json_of_bytes(a.number), json_of_bytes(a.bank)));
    return true;
}

struct money motion_sum_repayments_since(const struct motion_builder *d, const char *day)
{
    int64_t sum = 0;
    JSON_EACH(payment, d->payments)
        if (strcmp(json_string_value(json_array_get(payment, 0)), day) >= 0)
            sum += json_integer_value(json_array_get(payment, 1));
    return money_of_fen(sum);
}

/* --- building a motion's text and documents --------------------------------------------------- */

/* Takes ownership of the text, and returns a new string. */
static json_t *name_contract_before(const struct motion_builder *d, json_t *text)
{
    DEFER(json_unref) json_t *own = text;
    if (d->contract_no == NULL || own == NULL) return json_incref(own);
    return json_sprintf("合同 %s：%s", d->contract_no, json_string_value(own));
}

void motion_add_reviewer_warning(struct motion_builder *d, json_t *sentence)
{
    json_array_append_new(json_object_get(d->text, "notices"), name_contract_before(d, sentence));
}

void motion_show_figure_to_reviewer(struct motion_builder *d, const char *name, json_t *old_value,
                                    json_t *new_value)
{
    json_array_append_new(json_object_get(d->text, "figures"),
                          json_pack("{s:o, s:o*, s:o}", "name",
                                    name_contract_before(d, json_string(name)), "before", old_value,
                                    "after", new_value));
}

void motion_set_filing_field(struct motion_builder *d, const char *member, json_t *value)
{
    if (value != NULL) json_object_set_new(json_object_get(d->text, "line"), member, value);
}

enum gz_err motion_add_document(struct motion_builder *d, const char *slot, json_t *document)
{
    json_t     *papers = json_object_get(d->text, "papers");
    const char *title = json_member_str(document, "title"),
               *end = json_member_str(document, "foot");
    /* A document laid out as a letter has its title and text in its first row. */
    if (title[0] == 0) {
        title = json_string_value(json_path_get(document, "rows/0/0"));
        end = json_string_value(json_path_get(document, "rows/0/1"));
    }
    json_t   *members = json_pack("{s:s, s:o, s:b}", "slot", slot, "name",
                                  json_sprintf("%02zu_%s.pdf", json_array_size(papers) + 1, title),
                                  "needs_seal", strstr(end, SEAL_MARK) != NULL);
    const int failed = json_object_update_new(document, members);
    return (failed | json_array_append_new(papers, document)) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err motion_add_documents(struct motion_builder *d, const json_t *documents)
{
    JSON_EACH(paper, documents)
        TRY(motion_add_document(d, json_member_str(paper, "slot"), json_incref(paper)));
    return GZ_OK;
}

/* For a sole trader, the court's data have only the owner's name, so the owner's other particulars
 * are copied from the bank's stored suit. */
json_t *motion_defendants_for_template(const struct motion_builder *d)
{
    json_t *list = json_deep_copy(json_object_get(d->file.parties, "defendants"));
    JSON_EACH(p, list)
        JSON_EACH(sued, json_object_get(d->file.sent, "defendants")) {
            json_t *shop_operator = json_object_get(sued, "operator");
            if (json_member_is(sued, "credit_code", json_member_str(p, "id_number")) &&
                json_member_is(json_object_get(p, "elements"), "representative",
                               json_member_str(shop_operator, "name")))
                json_object_set(p, "operator", shop_operator);
        }
    corrected_defendants_apply(d, list);
    return list;
}

enum gz_err motion_fill_template(const struct motion_builder *d, const char *template_name,
                                 json_t *facts, json_t **out)
{
    DEFER(json_unref) json_t             *all = facts;
    const struct branch_repayment_account account =
        suit_settings_repayment_account(d->context->l->settings, d->context->facts);
    const char *number = enforcement_case_number(d->context->history, d->context->suit->reference);

    json_t *common = JSON_OBJECT_OF(
        PUT_IF(d->applicant.is_changed, "applicant", json_incref(d->applicant.plaintiff)),
        PUT("asked_on", d->day), PUT("defendants", motion_defendants_for_template(d)),
        PUT("enforcement_number", number), PUT("account_name", account.name),
        PUT("account_number", account.number), PUT("account_bank", account.bank));
    if (json_object_update_new(all, common) != 0 ||
        json_object_update_missing(all, d->file.parties) != 0)
        return GZ_MEMORY;
    return motion_document_from_template(template_name, all, out);
}

enum gz_err motion_add_templated_document(struct motion_builder *d, const char *slot,
                                          const char *template_name, json_t *facts)
{
    json_t *paper = NULL;
    TRY(motion_fill_template(d, template_name, facts, &paper));
    return motion_add_document(d, slot, paper);
}

/* --- formatting amounts and dates for display ------------------------------------------------- */

struct formatted_amount_or_date format_yuan_for_display(struct money m)
{
    DEFER(buf_fini) struct buf      grouped = {0};
    struct formatted_amount_or_date s = {0};
    if (money_add_grouped(m, &grouped) == GZ_OK)
        (void)snprintf(s.text, sizeof s.text, "%.*s元", (int)grouped.n, (const char *)grouped.p);
    return s;
}

json_t *motion_claimed_amount_text(const struct motion_builder *d)
{
    if (d->file.lacks_complaint) return json_string("金额未登记");
    return json_string(format_yuan_for_display(json_member_money(d->file.claim, "amount")).text);
}

struct formatted_amount_or_date format_date_for_display(struct date d)
{
    struct formatted_amount_or_date s = {"不详"};
    if (d.year != 0) (void)snprintf(s.text, sizeof s.text, "%s", date_in_chinese(d).text);
    return s;
}

json_t *motion_describe_deadline(const char *prefix, const struct deadline *row)
{
    DEFER(wiped_buf_fini) struct buf description = {0};
    if (deadline_describe(row, &description) != GZ_OK || buf_add_byte(&description, 0) != GZ_OK)
        return NULL;
    if (row->state != DEADLINE_EXPIRED && row->state != DEADLINE_DOUBTFUL)
        return json_sprintf("%s%s。", prefix, (const char *)description.p);
    return json_sprintf("%s%s，%s：%s。", prefix, (const char *)description.p,
                        row->state == DEADLINE_EXPIRED ? "已届满" : "可能已届满",
                        row->wording->consequence);
}

json_t *motion_join_texts(const json_t *list, const char *member, const char *separator)
{
    DEFER(wiped_buf_fini) struct buf all = {0};
    const json_t                    *item;
    size_t                           i;
    json_array_foreach(list, i, item)
        if (buf_add_all(&all, i > 0 ? separator : "",
                        member != NULL ? json_member_str(item, member) : json_string_value(item)) !=
            GZ_OK)
            return NULL;
    return json_of_bytes(buf_bytes(&all));
}

json_t *strip_final_punctuation(const json_t *lines)
{
    const size_t sign = strlen("。");
    json_t      *clauses = json_array();
    JSON_EACH(line, lines) {
        const char *text = json_string_value(line);
        size_t      n = json_string_length(line);
        while (n >= sign && (memcmp(text + n - sign, "。", sign) == 0 ||
                             memcmp(text + n - sign, "；", sign) == 0))
            n -= sign;
        if (n > 0) json_array_append_new(clauses, json_stringn(text, n));
    }
    return clauses;
}

json_t *motion_form_field_as_sentence_fragment(const struct motion_builder *d,
                                               const char                  *field_name)
{
    DEFER(json_unref) json_t *clauses =
        strip_final_punctuation(json_object_get(d->values, field_name));
    return motion_join_texts(clauses, NULL, "，");
}
