#include "app/litigation/deadline/calculate_loan_deadlines.h"

#include "app/litigation/deadline/freeze_deadlines.h"
#include "app/litigation/deadline/needless_freezes.h"
#include "app/litigation/history/course/court_fee_payments.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/loan_debt.h"
#include <stdlib.h>
#include <string.h>

#include "app/litigation/deadline/agreement_events.h"
#include "app/litigation/deadline/earliest_deadlines.h"
#include "app/litigation/deadline/enforcement_progress.h"
#include "app/litigation/deadline/fee_refund_deadlines.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "litigation/json_value_parsers.h"
#include "litigation/reference_data.h"

const struct deadline deadline_blank = {.code = LAST_DAY_CODES,
                                        .wording = &(const struct deadline_wording){0},
                                        .note = "",
                                        .party = "",
                                        .suit = "",
                                        .asset = "",
                                        .time = "",
                                        .party_name = "",
                                        .party_label = "",
                                        .asset_name = "",
                                        .asset_suit = "",
                                        .fee_sent = ""};

/* --- describing a deadline for display -------------------------------------------------------- */

static enum gz_err append_date_between_texts(const char *prefix, struct date d, const char *suffix,
                                             struct buf *out)
{
    return buf_addf(out, "%s%s%s", prefix, date_in_chinese(d).text, suffix);
}

static enum gz_err describe_deadline_dates(const struct deadline *row, struct buf *out)
{
    if (needless_freezes_include(row)) return buf_add_str(out, "无须续行，请申请解除");
    if (row->last.year == 0) return buf_add_str(out, "不再受期限限制");
    if (row->code == LAST_DAY_HEARING) {
        TRY(append_date_between_texts("", row->last, row->time[0] == 0 ? "" : " ", out));
        return buf_add_str(out, row->time);
    }
    if (row->state == DEADLINE_SUSPENDED_BY_SUIT)
        return append_date_between_texts("现由诉讼或执行程序维持；如撤诉或被驳回，按", row->last,
                                         "办理", out);
    const bool is_bank_deadline = row->who == DEADLINE_OF_BANK && row->code != LAST_DAY_KEEP;
    TRY(append_date_between_texts(is_bank_deadline ? "按" : "至", row->last,
                                  is_bank_deadline ? "办理" : "为止", out));
    if (freeze_deadlines_is_waiting(row)) return buf_add_str(out, "（轮候中）");
    if (earliest_deadlines_is_end_assumed(row))
        return append_date_between_texts("（到期日不详，随时可能失效，保全最长至", row->latest,
                                         "）", out);
    if (row->is_earliest) return buf_add_str(out, "（起算日不详，此为最早可能的届满日）");
    if (row->latest.year == 0)
        return buf_add_str(out, is_bank_deadline ? "（另有观点认为此后仍未届满）" : "（可能延长）");
    if (date_to_days(row->latest) == date_to_days(row->last)) return GZ_OK;
    if (row->code == LAST_DAY_RENEW)
        return append_date_between_texts("（保全至", row->latest, "止）", out);
    return append_date_between_texts("（另有观点认为至", row->latest, "）", out);
}

enum gz_err deadline_describe(const struct deadline *row, struct buf *out)
{
    const bool has_party = row->party[0] != 0, has_asset = row->asset[0] != 0;
    if (row->note[0] != 0) {
        if (has_party) TRY(buf_add_all(out, "保证人", row->party_label, "对"));
        TRY(buf_add_all(out, "借据", row->note, has_asset ? "项下" : "的"));
    } else if (has_party) {
        TRY(buf_add_all(out, row->party_label, "的"));
    }
    TRY(buf_add_all(out, row->asset_name, has_asset ? "的" : "", row->wording->label, "："));
    TRY(describe_deadline_dates(row, out));
    if (row->code != LAST_DAY_HEARING)
        TRY(buf_add_str(out, reference_data_holiday_note(row->last)));
    return row->fee_sent[0] == 0 ? GZ_OK : buf_add_all(out, "。", row->fee_sent);
}

const char *deadline_todo_text(const struct loan_history *history, const struct deadline *row)
{
    if (history->plan.standing.state != INSTALMENT_PLAN_RUNNING ||
        row->code != LAST_DAY_GUARANTEE || row->state == DEADLINE_SUSPENDED_BY_SUIT ||
        row->last.year == 0)
        return row->wording->required_action;
    return loan_history_party_by_key(history, row->party)->mode == GUARANTEE_MODE_GENERAL
               ? PLAN_SUIT_ADVICE
               : PLAN_LETTER_ADVICE;
}

/* --- identifying a deadline ------------------------------------------------------------------- */

const char *deadline_suit_reference(const struct deadline *row)
{
    return row->suit[0] != 0 ? row->suit : row->asset_suit;
}

json_t *deadline_identifying_fields_json(const struct deadline *row)
{
    return JSON_OBJECT_OF(PUT("code", row->wording->api_name),
                          PUT_IF(row->note[0] != 0, "note", row->note),
                          PUT_IF(row->party[0] != 0, "party", row->party),
                          PUT_IF(row->suit[0] != 0, "suit", row->suit),
                          PUT_IF(row->asset[0] != 0, "thing", row->asset));
}

bool deadline_matches_event(const struct deadline *row, const struct loan_event *e)
{
    const struct bytes named[] = {e->code, e->note, e->party, e->suit, e->asset};
    const char *const  own[] = {row->wording->api_name, row->note, row->party, row->suit,
                                row->asset};
    for (size_t i = 0; i < COUNT_OF(own); i++)
        if (named[i].n > 0 && !bytes_equal_c_string(named[i], own[i])) return false;
    return true;
}

bool deadline_matches_event_in_period(const struct deadline *row, const struct loan_event *e)
{
    return deadline_matches_event(row, e) &&
           loan_event_days_since_1970(e) >= days_since_1970_or_zero(row->from);
}

/* --- copying and searching lists of deadlines ------------------------------------------------- */

void deadline_rows_fini(struct deadline_rows *rows)
{
    if (rows->all != NULL) explicit_bzero(rows->all, rows->size);
    free(rows->all);
    *rows = (struct deadline_rows){0};
}

/* Returns how many bytes the deadline's texts need. Unless `to` is NULL, also copies the texts
 * there and points the deadline at the copies. */
static size_t copy_or_measure_deadline_strings(struct deadline *row, char *to)
{
    const char **const texts[] = {
        &row->note,       &row->party,       &row->suit,       &row->asset,      &row->time,
        &row->party_name, &row->party_label, &row->asset_name, &row->asset_suit, &row->fee_sent};
    size_t size = 0;
    for (size_t i = 0; i < COUNT_OF(texts); i++) {
        const size_t n = strlen(*texts[i]) + 1;
        if (to != NULL) *texts[i] = memcpy(to + size, *texts[i], n);
        size += n;
    }
    return size;
}

enum gz_err deadline_rows_copy(const struct deadline *all, size_t n, struct deadline_rows *out)
{
    size_t size = n * sizeof *all;
    for (size_t i = 0; i < n; i++) {
        struct deadline row = all[i];
        size += copy_or_measure_deadline_strings(&row, NULL);
    }
    struct deadline *copy = n == 0 ? NULL : malloc(size);
    if (n > 0 && copy == NULL) return GZ_MEMORY;
    for (size_t i = 0, at = n * sizeof *all; i < n; i++) {
        copy[i] = all[i];
        at += copy_or_measure_deadline_strings(&copy[i], (char *)copy + at);
    }
    *out = (struct deadline_rows){copy, n, size};
    return GZ_OK;
}

bool deadline_rows_insert(const struct loan_history *h, struct deadline row,
                          struct deadline_rows *rows)
{
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_WAIVED && deadline_matches_event_in_period(&row, e)) return false;
    size_t at = rows->n++;
    for (; at > 0; at--) {
        const int32_t before = days_since_1970_or_zero(rows->all[at - 1].last);
        if (before != 0 && before <= days_since_1970_or_zero(row.last)) break;
        rows->all[at] = rows->all[at - 1];
    }
    rows->all[at] = row;
    return true;
}

const struct deadline *deadline_rows_find(const struct deadline_rows *rows, enum deadline_code code,
                                          const char *suit)
{
    POOL_EACH(row, *rows)
        if (row->code == code && (suit == NULL || strcmp(row->suit, suit) == 0)) return row;
    return NULL;
}

/* --- calculating the deadlines ---------------------------------------------------------------- */

/* LAW 民事诉讼法#250
 * The two years to apply for enforcement run from a settlement's last instalment, or from the first
 * missed instalment if missing it made all of them due. */
static enum gz_err start_enforcement_period_at_instalment_due(
    const struct loan_history *history, const struct judgment_debt_terms *terms, struct date day,
    struct loan_event *effective)
{
    struct loan_debt  debt;
    const enum gz_err e = loan_debt_on_day(
        history,
        (struct debt_suit_and_party_filter){.suit = loan_event_text_as_c_string(effective->suit)},
        day, &debt);
    if (e != GZ_OK) return e == GZ_CORRUPT ? GZ_OK : e;
    const bool is_missed = terms->is_accelerated && debt.is_in_force &&
                           days_since_1970_or_zero(debt.pay_by) < days_since_1970_or_zero(day);
    const struct date due =
        is_missed ? debt.pay_by : date_of_days(terms->instalments[terms->instalments_n - 1].day);
    if (input_date_is_in_accepted_years(due) &&
        days_since_1970_or_zero(due) >= loan_event_days_since_1970(effective))
        effective->until = due;
    return GZ_OK;
}

/* An appeal court's 调解书 takes effect by its service, even if nobody enters that it did. */
static enum gz_err add_effect_of_appeal_settlement(const struct loan_history    *history,
                                                   const struct suit_in_history *suit,
                                                   struct date day, struct loan_event_list *out)
{
    if (suit->judged.terms.instalments_n == 0 ||
        suit_last_event_of_kinds(history, suit->reference, ON(EFFECTIVE)) != NULL ||
        suit_last_event_of_kinds(history, suit->reference, ON(FINAL_SERVED)) == NULL)
        return GZ_OK;
    struct loan_debt  debt;
    const enum gz_err e = loan_debt_on_day(
        history, (struct debt_suit_and_party_filter){.suit = suit->reference}, day, &debt);
    if (e != GZ_OK || !debt.is_in_force || debt.effective_on.year == 0)
        return e == GZ_CORRUPT ? GZ_OK : e;
    struct loan_event effective = {EVENT_EFFECTIVE, debt.effective_on,
                                   .suit = bytes_str(suit->reference)};
    TRY(start_enforcement_period_at_instalment_due(history, &suit->judged.terms, day, &effective));
    loan_event_list_add(out, effective);
    return GZ_OK;
}

/* Copies the history's events and adds the payment period that each judgment or settlement
 * grants. */
static enum gz_err copy_events_with_payment_periods(const struct loan_history *history,
                                                    struct date day, struct loan_event_list *out)
{
    POOL_EACH(recorded, history->events) {
        struct loan_event             e = *recorded;
        const struct suit_in_history *suit =
            loan_history_suit_by_reference(history, loan_event_text_as_c_string(e.suit));
        if (loan_event_kind_is_in(&e, ON(FILED) | ON(DECIDED)) &&
            staff_entered_days_to_pay(suit) >= 0) {
            e.number = staff_entered_days_to_pay(suit);
            e.has_number = true;
        }
        if (e.kind == EVENT_EFFECTIVE && suit->judged.terms.instalments_n > 0)
            TRY(start_enforcement_period_at_instalment_due(history, &suit->judged.terms, day, &e));
        POOL_APPEND(&out->pool, *out, &e);
    }
    POOL_EACH(suit, history->suits) TRY(add_effect_of_appeal_settlement(history, suit, day, out));
    earliest_deadlines_add_events(history, day, out);
    agreement_events_add(history, out);
    return pool_check_for_failed_allocation(&out->pool);
}

/* Sets the display names of a deadline's party and asset, falling back on their keys. For a
 * deadline to renew an asset freeze, also sets `asset_suit` to the suit in which the asset was
 * frozen. That deadline itself belongs to no suit, because a freeze outlasts its suit. */
static void set_deadline_display_names(const struct loan_history *history, struct deadline *row)
{
    const struct party_in_history *party = loan_history_party_by_key(history, row->party);
    const char                    *asset = loan_history_asset_name(history, row->asset);
    row->party_name = party->name[0] != 0 ? party->name : row->party;
    row->asset_name = row->asset[0] != 0 && asset[0] != 0 ? asset : row->asset;
    if (strcmp(row->party, EVENT_BANK) == 0) row->party_name = "本行";
    row->party_label = party->label[0] != 0 ? party->label : row->party_name;
    if (row->code != LAST_DAY_RENEW) return;
    POOL_EACH(e, history->events)
        if (e->kind == EVENT_PRESERVED && bytes_equal_c_string(e->asset, row->asset) &&
            e->suit.n > 0)
            row->asset_suit = loan_event_text_as_c_string(e->suit);
}

static void set_fee_payment_status(const struct loan_history *history, struct memory_pool *pool,
                                   struct deadline *row)
{
    static const struct deadline_wording wording = {
        "fee", "诉讼费已付待到账", .required_action = FEE_SENT_ADVICE,
        .consequence = "法院未收到的，可能按撤诉或撤回上诉处理",
        .legal_source = "交纳办法22; 民诉解释199, 213, 318"};
    if (row->code != LAST_DAY_FEE) return;
    const struct unconfirmed_fee_payment *sent =
        &loan_history_suit_by_reference(history, row->suit)->fee_sent;
    row->fee_sent = pool_copy_string(pool, bytes_str(unconfirmed_fee_describe(sent).text));
    row->is_paid = sent->is_whole;
    if (row->is_paid) row->wording = &wording;
}

static void mark_pending_waiver_or_court_inquiry(const struct loan_history *history,
                                                 struct date day, struct deadline *row)
{
    POOL_EACH(remark, history->remarks) {
        if (!deadline_matches_event_in_period(row, remark)) continue;
        if (remark->kind == EVENT_WAIVED) row->waits_for_review = true;
        else if (days_since_1970_or_zero(day) < days_since_1970_or_zero(remark->until))
            row->rests_until = remark->until;
    }
}

/* Whether this is the court's deadline for the trial of a case that was remanded on appeal. That
 * period begins again on a day that no docket gives, so it cannot be calculated. */
static bool is_trial_deadline_of_remanded_case(const struct loan_history *history,
                                               const struct deadline     *row)
{
    return row->code == LAST_DAY_TRIAL && !suit_has_known_decision(history, row->suit) &&
           loan_history_suit_by_reference(history, row->suit)->course.appeal_decided_on.year != 0;
}

/* A judgment ends the reminders of the court's earlier steps, even if nobody entered those. */
static bool is_overtaken_by_judgment(const struct loan_history *h, const struct deadline *row)
{
    if (row->code != LAST_DAY_ACCEPT && row->code != LAST_DAY_SERVICE &&
        row->code != LAST_DAY_TRIAL)
        return false;
    const struct loan_event *e = suit_last_event_of_kinds(h, row->suit, ON(DECIDED));
    if (e == NULL) e = suit_last_event_of_kinds(h, row->suit, ON(DECISION_SERVED));
    return e != NULL && loan_event_days_since_1970(e) >= days_since_1970_or_zero(row->from);
}

/* Nobody looks for the assets of a debtor who has paid. */
static bool seeks_leads_for_paid_debt(const struct loan_history *h, const struct deadline *row)
{
    return row->code == LAST_DAY_SLOW &&
           date_is_known(loan_history_suit_by_reference(h, row->suit)->paid_on);
}

/* The bank is to withdraw a repaid suit, and has no reason to press the court in it. */
static void silence_if_repaid(const struct loan_history *h, struct deadline *row)
{
    POOL_EACH(check, h->checks)
        if (check->kind == CHECK_CLAIM_PAID && strcmp(check->suit, row->suit) == 0 &&
            row->who == DEADLINE_OF_COURT && row->code != LAST_DAY_REFUND) {
            row->state = DEADLINE_RUNNING;
            row->level = DEADLINE_QUIET;
        }
}

/* While an enforcement runs, the bank has nothing to apply for. */
static void silence_if_already_applied(const struct loan_history *h, struct deadline *row)
{
    if (row->code != LAST_DAY_ENFORCE || agreement_events_has_standing(h, row->suit)) return;
    const struct loan_event *step =
        suit_last_event_of_kinds(h, row->suit, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED));
    if (loan_event_kind_is_in(step, ON(ENFORCEMENT))) row->level = DEADLINE_QUIET;
}

enum gz_err deadline_rows_calculate(const struct loan_history *history, struct date day,
                                    const struct loan_event *extra_event, struct deadline_rows *out)
{
    DEFER(wiped_buf_fini) struct buf                   memory = {0};
    DEFER(loan_event_list_fini) struct loan_event_list events = {0};
    struct memory_pool                                *pool = &events.pool;
    struct deadline_list                               list;
    TRY(copy_events_with_payment_periods(history, day, &events));
    TRY(deadline_list_calculate(&(struct deadline_query){day, &events, extra_event, NULL}, &memory,
                                &list));
    struct deadline *rows =
        pool_alloc(pool, (list.n + history->suits.n + history->enforcement_steps.n) * sizeof *rows);
    if (rows == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < list.n; i++) {
        const struct deadline_row *r = &list.rows[i];
        rows[i] = (struct deadline){r->code,
                                    r->owner,
                                    r->state,
                                    r->level,
                                    deadline_wording(r->code),
                                    .note = pool_copy_string(pool, r->note),
                                    .party = pool_copy_string(pool, r->party),
                                    .suit = pool_copy_string(pool, r->suit),
                                    .asset = pool_copy_string(pool, r->asset),
                                    .time = pool_copy_string(pool, r->hearing_time),
                                    .asset_suit = "",
                                    .fee_sent = "",
                                    .rights_at_stake = r->rights_lost_if_missed,
                                    .from = r->from,
                                    .last = r->safe_end,
                                    .latest = r->latest_end,
                                    .is_provisional = r->is_provisional};
        set_deadline_display_names(history, &rows[i]);
        set_fee_payment_status(history, pool, &rows[i]);
    }
    TRY(pool_check_for_failed_allocation(pool));
    struct deadline_rows all = {.all = rows};
    for (size_t i = 0; i < list.n; i++)
        if (!is_trial_deadline_of_remanded_case(history, &rows[i]) &&
            !is_overtaken_by_judgment(history, &rows[i]) &&
            !seeks_leads_for_paid_debt(history, &rows[i]) &&
            !party_is_struck_out(history, loan_history_party_by_key(history, rows[i].party)))
            rows[all.n++] = rows[i];
    earliest_deadlines_revise_rows(history, day, &all);
    freeze_deadlines_revise_rows(history, day, &all);
    needless_freezes_revise_rows(history, day, &all);
    fee_refund_deadlines_add(history, day, &all);
    TRY(enforcement_deadlines_add(history, day, pool, &all));
    POOL_EACH(row, all) silence_if_already_applied(history, row);
    POOL_EACH(row, all) silence_if_repaid(history, row);
    POOL_EACH(row, all) mark_pending_waiver_or_court_inquiry(history, day, row);
    return deadline_rows_copy(all.all, all.n, out);
}
