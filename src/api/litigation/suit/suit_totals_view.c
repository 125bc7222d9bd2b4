#include "api/litigation/suit/suit_totals_view.h"

#include "api/litigation/record_edit_actions.h"
#include "api/ui_action_button.h"
#include "app/form/input_form.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/settle/suit_totals.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "intake/masked_text.h"

json_t *suit_totals_view_json(const struct loan_history *h, const struct suit_in_history *suit)
{
    const struct suit_totals    *t = &suit->totals;
    const struct optional_amount all = suit_totals_all_cash(h, suit);
    return JSON_OBJECT_OF(PUT("is_entered", suit->is_entered),
                          PUT_IF(t->claimed.is_known, "claimed", t->claimed.sum),
                          PUT_IF(t->recovered.is_known, "recovered_before", t->recovered.sum),
                          PUT_IF(t->recovered.is_known, "recovered_until", t->recovered_until),
                          PUT_IF(all.is_known, "recovered_in_all", all.sum),
                          PUT_IF(t->written_off_on.year != 0, "written_off_on", t->written_off_on));
}

struct totals_form {
    struct date filed_on;
    bool        has_recovered_sum;
};

static enum gz_err note_recovered_sum(struct form_value *sum)
{
    ((struct totals_form *)sum->form->ctx)->has_recovered_sum = true;
    return GZ_OK;
}

static enum gz_err check_day_follows_filing(struct form_value *day)
{
    const struct totals_form *known = day->form->ctx;
    return day->number < days_since_1970_or_zero(known->filed_on)
               ? form_reject_value(day, "早于起诉日：起诉前收回的金额不计入")
               : GZ_OK;
}

static const struct form_field_display_condition with_recovered_sum = {.key = "recovered"};

/* The keys are those of the record's fields. */
static const struct form_field totals_fields[] = {
    {"claimed", "起诉金额（元）", TYPED_MONEY, .is_optional = true,
     .hint = "一案有多个合同的，两项金额均只填本合同的部分。不详的留空。"},
    {"recovered", "此前已收回（元）", TYPED_MONEY, .is_optional = true, .may_be_zero = true,
     .check = note_recovered_sum, .hint = "起诉后累计收回的现金。没有的填 0，不详的留空。"},
    {"recovered_until", "截至日", TYPED_DAY, .when = &with_recovered_sum,
     .check = check_day_follows_filing,
     .hint = "该日及此前已登记的回款视为已含在内，不重复计算。"}};

static void define_totals_form(const struct suit_totals_view *v, struct form *form)
{
    const struct suit_totals *t = &v->suit->totals;
    char              claimed[MONEY_TEXT_SIZE], recovered[MONEY_TEXT_SIZE], until[DATE_TEXT_SIZE];
    const char *const now[] = {
        t->claimed.is_known ? money_encode(t->claimed.sum, claimed) : NULL,
        t->recovered.is_known ? money_encode(t->recovered.sum, recovered) : NULL,
        t->recovered.is_known ? date_encode(t->recovered_until, until) : NULL};
    struct totals_form known = {.filed_on = loan_event_date(suit_last_event_of_kinds(
                                    v->history, v->suit->reference, ON(FILED)))};
    form->today = date_in_beijing(v->by.now);
    form->ctx = &known;
    for (size_t i = 0; i < COUNT_OF(totals_fields); i++)
        if (totals_fields[i].when == NULL || form->body == NULL || known.has_recovered_sum)
            form_declare_and_read_field(form, &totals_fields[i], now[i]);
    form->ctx = NULL;
}

static json_t *totals_action_json(const struct suit_totals_view *v)
{
    DEFER(form_fini) struct form form = {0};
    const struct suit_totals    *t = &v->suit->totals;
    define_totals_form(v, &form);
    return ui_action_button_json(&(struct ui_action_button){
        .key = "totals",
        .name = t->claimed.is_known || t->recovered.is_known ? "更正金额" : "登记金额",
        .says = "两项金额均已登记的，本案计入累计收回率。不改变欠款，也不计入任何月份的回款。",
        .fields_json = json_incref(form.fields)});
}

/* A write-off is the loan's status, so both actions go to the route for the loan's records. */
static json_t *write_off_action_json(const struct suit_totals_view *v)
{
    if (v->suit->totals.written_off_on.year == 0)
        return ui_action_button_json(&(struct ui_action_button){
            .key = "write_off",
            .event = "add",
            .extra_body_fields = json_pack("{s:s, s:s}", "what", "loan.status", "status", "核销"),
            .name = "登记核销",
            .says = "复核人同意后生效。债权仍存续，该日及以后的回款计入已核销。",
            .fields = FORM_FIELDS({"occurred_at", "核销日", .type = TYPED_DAY})});
    const struct voucher_record *r =
        loan_record_by_evidence_number(v->facts, bytes_str(v->suit->totals.write_off_record));
    if (r == NULL) return NULL;
    const struct kind *kind = catalog_kind(v->by.bank->catalog, r->kind);
    const char        *name =
        loan_field_value(v->facts, r, "occurred_on").n > 0 ? "occurred_on" : "occurred_at";
    return correct_field_button_json(kind, kind_field_named(kind, bytes_str(name)), v->facts, r);
}

enum gz_err suit_totals_view_add_to_page(const struct suit_totals_view *v, json_t *page)
{
    if (v->suit->reference[0] == 0) return GZ_OK;
    json_t *totals = suit_totals_view_json(v->history, v->suit);
    TRY(json_put(page, "totals", totals));
    if (v->suit->is_entered && account_role_allows(v->by.who, ACT_SUIT_ENTER))
        TRY(json_put(totals, "act", totals_action_json(v)));
    json_t *write_off =
        account_role_allows(v->by.who, ACT_SUIT_AMEND) ? write_off_action_json(v) : NULL;
    return write_off == NULL ? GZ_OK : json_put(totals, "write_off_act", write_off);
}

enum gz_err suit_totals_view_enter(const struct suit_totals_view *v, const json_t *form,
                                   struct buf *why)
{
    DEFER(form_fini) struct form typed = {.body = form};
    char                         id[ENTRY_ID_SIZE + 1];
    if (!v->suit->is_entered)
        return refuse(why, GZ_CONFLICT,
                      "只有导入或手工登记的案件须登记这些金额：其他案件以起诉状和回款记录为准");
    define_totals_form(v, &typed);
    TRY(form_finish_and_report_errors(&typed, why));
    DEFER(json_unref) json_t *fields = JSON_OBJECT_OF(PUT("suit", v->suit->reference));
    if (fields == NULL || (typed.values != NULL && json_object_update(fields, typed.values) != 0))
        return GZ_MEMORY;
    return enter_loan_record_by_hand(
        &v->by, &(struct manual_loan_record){v->facts->matter_id, TOTALS_KIND, .fields = fields},
        id, why);
}
