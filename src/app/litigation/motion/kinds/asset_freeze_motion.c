/* The motion to freeze assets (财产保全) or renew a freeze. LAW 民事诉讼法#103 #105
 * 财产保全规定#18 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/deadline/earliest_deadlines.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/deadline/needless_freezes.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/stopped_debt.h"
#include "app/litigation/history/state/case_property.h"
#include "app/litigation/motion/kinds/motion_builder.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/property/property_state.h"
#include "litigation/suit_derived_values.h"

enum {
    /* The most characters that courts accept in the description of one asset */
    ASSET_CHARACTERS_MAX = 500,
    ASSETS_MAX = 100,
    RENEWAL_OFFER_DAYS = 60, /* renewal is preselected this long before a freeze ends */
};

static const struct form_field amount_field = {"amount", "保全金额", TYPED_MONEY,
                                               .hint = "以请求的范围为限。"};
/* The form has one field per kind of asset, because the kind decides whether a freeze lasts one,
 * two or three years. */
static const struct form_field asset_fields[] = {
    {"deposit", "存款", TYPED_LINES, .is_optional = true, .hint = "每行一项：户名、开户行、账号。"},
    {"movable", "动产", TYPED_LINES, .is_optional = true,
     .hint = "每行一项：所有人、名称、所在地。"},
    {"other", "不动产、股权和其他财产", TYPED_LINES, .is_optional = true,
     .hint = "每行一项：所有人、坐落或名称、权证号。"},
};
static const struct form_choice renewals[] = {{"续行", "yes"}, {"不续行", ""}, {0}};

/* --- assets that the court has already frozen ------------------------------------------------- */

/* Returns the asset's latest freeze, or NULL if that freeze belongs to another suit. A freeze
 * obtained before any suit was filed counts as this suit's. */
static const struct loan_event *latest_freeze_of_asset(const struct motion_builder *d,
                                                       const char                  *asset_key)
{
    const struct loan_event *last = NULL;
    POOL_EACH(e, d->context->history->events)
        if (e->kind == EVENT_PRESERVED && bytes_equal_c_string(e->asset, asset_key) &&
            loan_event_days_since_1970(e) >= loan_event_days_since_1970(last))
            last = e;
    return last != NULL && (last->suit.n == 0 ||
                            bytes_equal_c_string(last->suit, d->context->suit->reference))
               ? last
               : NULL;
}

/* Returns the asset's number from a key of the form SUIT/NUMBER, such as "S20260302-0001/2".
 * Returns 0 for any other key, such as a name typed by staff. */
static json_int_t asset_number_of_key(const struct motion_builder *d, const char *key)
{
    const size_t n = strlen(d->context->suit->reference);
    if (strncmp(key, d->context->suit->reference, n) != 0 || key[n] != '/') return 0;
    const long long number = strtoll(key + n + 1, NULL, 10);
    return number > 0 && number <= 9999 ? number : 0;
}

struct frozen_asset {
    json_int_t  number; /* the court's, or 0 if staff have entered the freeze */
    const char *name, *kind;
    bool        is_end_assumed;
    struct date ask_by, until; /* A waiting freeze has no end. */
    const char *label;         /* the name as people read it, with what tells it from others */
    bool        is_waiting;
};
struct frozen_assets {
    struct frozen_asset *all;
    size_t               n;
    struct memory_pool   pool;
};
static void frozen_assets_fini(struct frozen_assets *list)
{
    pool_fini(&list->pool);
}

static const char *name_of_frozen_asset(const struct motion_builder *d, const struct deadline *row)
{
    char key[24];
    (void)snprintf(key, sizeof key, "%lld", (long long)asset_number_of_key(d, row->asset));
    const char *filed = json_member_str(json_object_get(d->file.assets, key), "name");
    return filed[0] != 0 ? filed : row->asset_name;
}

/* Two accounts may have one name, and the court must know whose freeze it is to renew. */
static const char *label_of_frozen_asset(const struct loan_history    *h,
                                         const struct property_freeze *f, const char *name,
                                         struct memory_pool *pool)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const struct property_list      *list = case_property_list(h);
    const struct property           *thing = property_by_row(list, f->row);
    bool                             has_namesake = false;
    POOL_EACH(other, list->rows)
        has_namesake |= other != thing && strcmp(other->name, thing->name) == 0;
    const char *owners = has_namesake ? thing->owners : "";
    pool->has_failed |=
        buf_add_all(&text, owners, owners[0] != 0 ? "：" : "", name,
                    f->is_waiting && strstr(name, "轮候") == NULL ? "（轮候）" : "") != GZ_OK;
    return pool_copy_string(pool, buf_bytes(&text));
}

/* Lists the suit's frozen assets, each with the deadline for renewing its freeze. */
static enum gz_err list_frozen_assets(const struct motion_builder *d, struct frozen_assets *out)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    TRY(deadline_rows_calculate(d->context->history, d->context->today, NULL, &rows));
    POOL_EACH(row, rows) {
        const struct loan_event *freeze =
            row->code == LAST_DAY_RENEW ? latest_freeze_of_asset(d, row->asset) : NULL;
        const struct property_freeze *f = case_property_freeze(d->context->history, row->asset);
        if (freeze == NULL || f == NULL || needless_freezes_include(row)) continue;
        const char               *name = name_of_frozen_asset(d, row);
        const struct frozen_asset asset = {
            asset_number_of_key(d, row->asset),
            pool_copy_string(&out->pool, bytes_str(name)),
            event_choices[freeze->choice].json_value,
            earliest_deadlines_is_end_assumed(row),
            row->last,
            row->latest,
            label_of_frozen_asset(d->context->history, f, name, &out->pool),
            f->is_waiting};
        POOL_APPEND(&out->pool, *out, &asset);
    }
    return pool_check_for_failed_allocation(&out->pool);
}

/* Stored drafts watch this shape. */
static json_t *frozen_assets_json(const struct motion_builder *d, const struct frozen_assets *list)
{
    json_t *watched = json_array();
    POOL_EACH(asset, *list)
        json_array_append_new(
            watched, JSON_OBJECT_OF(PUT("number", asset->number),
                                    PUT("has_ended", motion_is_date_before_today(d, asset->until)),
                                    PUT("name", asset->name), PUT("kind", asset->kind),
                                    PUT_IF(asset->is_end_assumed, "is_end_assumed", json_true()),
                                    PUT("ask_by", json_of_date_or_null(asset->ask_by)),
                                    PUT("until", json_of_date_or_null(asset->until))));
    return watched;
}

/* --- building the motion's form --------------------------------------------------------------- */

static json_t *describe_renewal_deadline(const struct motion_builder *d,
                                         const struct frozen_asset   *asset)
{
    const struct date until = asset->until, ask_by = asset->ask_by;
    if (asset->is_waiting)
        return json_sprintf("轮候期间是否须续行，各地做法不一：请在%s前向法院核实。",
                            format_date_for_display(ask_by).text);
    const struct formatted_amount_or_date end = format_date_for_display(until),
                                          last = format_date_for_display(ask_by);
    if (motion_is_date_before_today(d, until))
        return json_sprintf("已于%s到期，不能续行：请作为新的财产另行申请。", end.text);
    if (asset->is_end_assumed)
        return json_sprintf("到期日不详，最迟%s到期，可能更早：请对照裁定补齐。", end.text);
    if (motion_is_date_before_today(d, ask_by))
        return json_sprintf(
            "%s到期，本应在%s前申请：请立即联系法院，未能及时续行的后果由本行承担。", end.text,
            last.text);
    return json_sprintf("%s到期，最迟%s申请续行（到期七日前）。", end.text, last.text);
}

/* Returns the form key for renewing this asset's freeze. An asset without a number is identified by
 * its position. */
static json_t *freeze_renewal_field_name(const struct frozen_asset *asset, size_t asset_index)
{
    const json_int_t number = asset->number;
    return number > 0 ? json_sprintf("renew_%lld", (long long)number)
                      : json_sprintf("renew_entered_%zu", asset_index + 1);
}

static enum gz_err add_freeze_renewal_form_field(struct motion_builder     *d,
                                                 const struct frozen_asset *asset,
                                                 size_t                     asset_index)
{
    DEFER(json_unref) json_t *key = freeze_renewal_field_name(asset, asset_index),
                             *hint = describe_renewal_deadline(d, asset);
    const struct date       until = asset->is_waiting ? asset->ask_by : asset->until;
    const int64_t           left = until.year == 0 ? 0
                                                   : days_since_1970_or_zero(until) -
                                                         days_since_1970_or_zero(d->context->today);
    const struct form_field field = {json_string_value(key), asset->label,
                                     TYPED_CHOICE,           .is_optional = true,
                                     .choices = renewals,    .hint = json_string_value(hint)};
    const bool may_end_soon = left >= 0 && (left <= RENEWAL_OFFER_DAYS || asset->is_end_assumed);
    return motion_add_form_field(d, &field, renewals[!may_end_soon].word);
}

static enum gz_err build_asset_freeze_form(struct motion_builder *d)
{
    DEFER(frozen_assets_fini) struct frozen_assets frozen = {0};
    TRY(motion_check_suit_not_ended(d));
    if (loan_event_has_choice_value(motion_latest_suit_event(d, ON(ENFORCEMENT_ENDED)),
                                    ENFORCEMENT_END_PAID))
        return refuse(d->why, GZ_CONFLICT, "本案已执行完毕，无需保全");
    TRY(motion_watch_repayments_for_changes(d));
    TRY(list_frozen_assets(d, &frozen));
    motion_watch_fact_for_changes(d, "法院现有的请求",
                                  json_incref(json_object_get(d->file.claim, "amount")));
    motion_watch_fact_for_changes(d, "法院保全的财产", frozen_assets_json(d, &frozen));
    json_object_set_new(
        d->form, "says",
        json_string(frozen.n > 0 ? "可以申请续行保全，也可以申请保全其他财产。"
                                 : "申请法院查封、扣押、冻结被告的财产。银行可以请求不提供担保。"));
    TRY(motion_add_form_field(d, &amount_field, json_member_str(d->file.claim, "amount")));
    for (size_t i = 0; i < frozen.n; i++) TRY(add_freeze_renewal_form_field(d, &frozen.all[i], i));
    for (size_t i = 0; i < COUNT_OF(asset_fields); i++)
        TRY(motion_add_form_field(d, &asset_fields[i], NULL));
    return GZ_OK;
}

/* --- writing the motion's text ---------------------------------------------------------------- */

struct assets_to_freeze {
    json_t    *filing_assets; /* The array of assets for the structured filing data. */
    /* The lines of text for the request to freeze new assets, and for the request to renew
     * freezes. */
    json_t    *new_lines, *renewal_lines;
    json_int_t next_number; /* the next free asset number */
};
static void assets_to_freeze_fini(struct assets_to_freeze *t)
{
    json_decref(t->filing_assets);
    json_decref(t->new_lines);
    json_decref(t->renewal_lines);
}

/* Adds an asset to the filing data, and returns its numbered line of text for the motion. `number`
 * is the court's number for an asset whose freeze is renewed, or 0 for a new asset. */
static json_t *add_asset_to_freeze(struct assets_to_freeze *assets, json_int_t number,
                                   const char *name, const char *kind)
{
    json_t *is_renewal = number > 0 ? json_true() : NULL;
    if (number == 0) number = assets->next_number++;
    json_array_append_new(assets->filing_assets,
                          json_pack("{s:I, s:s, s:s, s:o*}", "number", number, "name", name, "kind",
                                    kind, "is_renewal", is_renewal));
    return json_sprintf("%lld. %s", (long long)number, name);
}

static enum gz_err add_freeze_renewals(struct motion_builder *d, struct assets_to_freeze *assets)
{
    DEFER(frozen_assets_fini) struct frozen_assets frozen = {0};
    TRY(list_frozen_assets(d, &frozen));
    POOL_EACH(asset, frozen)
        if (asset->number >= assets->next_number) assets->next_number = asset->number + 1;
    POOL_EACH(asset, frozen) {
        DEFER(json_unref) json_t *key =
                                     freeze_renewal_field_name(asset, (size_t)(asset - frozen.all)),
                                 *time = describe_renewal_deadline(d, asset);
        const char *name = asset->label;
        if (json_object_get(d->values, json_string_value(key)) == NULL) continue;
        const struct date until = asset->until;
        if (motion_is_date_before_today(d, until))
            return refuse_all(d->why, GZ_MALFORMED, name, json_string_value(time));
        json_t *text = add_asset_to_freeze(assets, asset->number, name, asset->kind);
        json_array_append_new(
            assets->renewal_lines,
            JSON_OBJECT_OF(PUT("text", text),
                           PUT_IF(!asset->is_end_assumed && !asset->is_waiting, "until", until)));
        motion_show_figure_to_reviewer(d, "续行", NULL, json_incref(text));
        motion_add_reviewer_warning(d, json_sprintf("%s：%s", name, json_string_value(time)));
    }
    return GZ_OK;
}

static size_t count_utf8_characters(const char *text)
{
    size_t n = 0;
    for (; *text != 0; text++) n += (*text & 0xc0) != 0x80;
    return n;
}

static enum gz_err add_new_assets_to_freeze(struct motion_builder *d, const struct form_field *f,
                                            struct assets_to_freeze *assets)
{
    DEFER(json_unref) json_t *names = strip_final_punctuation(json_object_get(d->values, f->key));
    JSON_EACH(name, names) {
        if (count_utf8_characters(json_string_value(name)) > ASSET_CHARACTERS_MAX)
            return refuse_all(d->why, GZ_MALFORMED, "“", f->label,
                              "”每项最多 500 个字：请精简内容");
        json_t *text = add_asset_to_freeze(assets, 0, json_string_value(name), f->key);
        json_array_append_new(assets->new_lines, text);
        motion_show_figure_to_reviewer(d, f->label, NULL, json_incref(text));
    }
    return GZ_OK;
}

/* Returns the total repaid since the cutoff date of the claim that the court has. */
static struct money paid_since_claim_cutoff(const struct motion_builder *d)
{
    const json_t *elements = json_object_get(d->file.claim, "elements");
    struct date   last = d->day;
    (void)(date_decode(json_member_bytes(elements, "interest_until"), &last) == GZ_OK);
    return motion_sum_repayments_since(d,
                                       iso_date_text_of(date_of_days(date_to_days(last) + 1)).text);
}

/* Returns the suit's debt, which is provisional if *stop is set. */
static struct optional_amount debt_to_secure(const struct motion_builder *d,
                                             const struct debt_stop     **stop)
{
    const struct debt_suit_and_party_filter scope = {.suit = d->context->suit->reference};
    struct loan_debt                        debt = {0};
    const bool                              is_known =
        stopped_debt_provisional(d->context->history, scope, d->day, &debt) == GZ_OK &&
        debt.basis != DEBT_UNKNOWN && !debt.is_all_sold;
    *stop = debt.stop;
    return (struct optional_amount){is_known, money_of_fen(is_known ? debt.sums.total : 0)};
}

/* Rejects an excessive amount to freeze, because an applicant who freezes too much owes damages
 * (民诉法108). The limit is the higher of the claim and today's debt. After a judgment the limit is
 * today's debt, unless that is stopped. */
static enum gz_err check_amount_to_freeze(struct motion_builder *d, struct money amount)
{
    const int64_t                claimed = money_fen(json_member_money(d->file.claim, "amount"));
    const char                  *suit = d->context->suit->reference;
    const struct debt_stop      *stop;
    const struct optional_amount owed = debt_to_secure(d, &stop);
    const bool                   is_judged =
        owed.is_known && stop == NULL && suit_has_known_decision(d->context->history, suit);
    const struct money paid = paid_since_claim_cutoff(d);
    const struct money most =
        is_judged || money_fen(owed.sum) > claimed ? owed.sum : money_of_fen(claimed);
    if (!owed.is_known && d->file.lacks_complaint)
        motion_add_reviewer_warning(
            d, json_string("本案的请求金额和欠款不明：请对照文书核对保全金额。"));
    else if (money_cmp(amount, most) > 0)
        return refuse_all(d->why, GZ_MALFORMED, "“保全金额”超过请求范围：最多",
                          format_yuan_for_display(most).text);
    if (money_fen(paid) > 0)
        motion_add_reviewer_warning(
            d, json_sprintf("法院现有的请求尚未扣除此后归还的%s：超额保全的，本行须赔偿损失。",
                            format_yuan_for_display(paid).text));
    return GZ_OK;
}

/* Returns a new object with the values for the motion's template: the amount to freeze, the total
 * debt, and the date up to which the debt is calculated. */
static json_t *debt_figures_for_motion_template(const struct motion_builder *d,
                                                const json_t                *freeze_amount)
{
    const struct operative_part *part =
        loan_history_suit_by_reference(d->context->history, d->context->suit->reference)->part;
    const struct debt_stop      *stop;
    const struct optional_amount owed = debt_to_secure(d, &stop);
    if (owed.is_known && (part != NULL || d->file.lacks_complaint))
        return JSON_OBJECT_OF(
            PUT("amount", freeze_amount),
            PUT_IF(part != NULL, "decision",
                   decision_paper_name(d->context->history, d->context->suit->reference)),
            PUT("total", owed.sum), PUT_IF(stop == NULL, "counted_until", d->day),
            PUT_IF(stop != NULL, "stopped_on", stop->since));
    return JSON_OBJECT_OF(
        PUT("amount", freeze_amount),
        PUT_IF_ANY("total", json_member_as_const(d->file.claim, "amount")),
        PUT_IF_ANY("counted_until",
                   json_incref(json_path_get(d->file.claim, "elements/interest_until"))),
        PUT("paid", paid_since_claim_cutoff(d)));
}

static enum gz_err add_asset_freeze_documents(struct motion_builder         *d,
                                              const struct assets_to_freeze *assets,
                                              const json_t                  *amount)
{
    DEFER(json_unref) json_t *facts = debt_figures_for_motion_template(d, amount);
    TRY(json_put(facts, "things", json_incref(assets->new_lines)));
    TRY(json_put(facts, "renewed", json_incref(assets->renewal_lines)));
    if (suit_is_name_of_head_office(json_member_bytes(d->applicant.plaintiff, "name")))
        TRY(json_put(facts, "head_office", json_string("是")));
    if (json_array_size(assets->new_lines) > 0)
        TRY(motion_add_templated_document(d, "preservation_request", "forms/motion-preservation",
                                          json_incref(facts)));
    if (json_array_size(assets->renewal_lines) == 0) return GZ_OK;
    return motion_add_templated_document(d, "preservation_request", "forms/motion-renewal",
                                         json_incref(facts));
}

static enum gz_err write_asset_freeze_motion(struct motion_builder *d)
{
    DEFER(assets_to_freeze_fini) struct assets_to_freeze t = {
        json_array(), json_array(), json_array(), court_case_file_next_item_number(d->file.assets)};
    json_t                               *amount = json_object_get(d->values, "amount");
    const struct money                    sum = json_member_money(d->values, "amount");
    const struct formatted_amount_or_date yuan = format_yuan_for_display(sum);
    motion_show_figure_to_reviewer(d, "保全金额", NULL, json_string(yuan.text));
    TRY(check_amount_to_freeze(d, sum));
    TRY(add_freeze_renewals(d, &t));
    for (size_t i = 0; i < COUNT_OF(asset_fields); i++)
        TRY(add_new_assets_to_freeze(d, &asset_fields[i], &t));
    const size_t n = json_array_size(t.filing_assets);
    if (n == 0)
        return refuse(d->why, GZ_MALFORMED, "未填写需保全的财产：请至少填写一项，或选择一项续行");
    if (n > ASSETS_MAX) return refuse(d->why, GZ_MALFORMED, "每次最多 100 项财产：请分次申请");
    const char *verb = json_array_size(t.new_lines) == 0       ? "续行保全"
                       : json_array_size(t.renewal_lines) == 0 ? "保全"
                                                               : "保全和续行保全";
    json_object_set_new(d->text, "says",
                        json_sprintf("%s %zu 项财产，以%s为限", verb, n, yuan.text));
    json_object_set(d->text, "amount", amount);
    motion_set_filing_field(d, "amount", json_incref(amount));
    motion_set_filing_field(d, "things", json_incref(t.filing_assets));
    if (d->file.is_motion_pending[MOTION_PRESERVATION])
        motion_add_reviewer_warning(
            d, json_string("法院尚未答复上一份保全申请：请勿就同一财产重复申请。"));
    return add_asset_freeze_documents(d, &t, amount);
}

const struct motion_kind_definition preservation_rules = {
    "preservation", "财产保全申请书", "申请财产保全或续行保全", build_asset_freeze_form,
    write_asset_freeze_motion};
