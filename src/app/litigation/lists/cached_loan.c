#include "app/litigation/lists/cached_loan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/deadline/earliest_deadlines.h"
#include "app/litigation/deadline/needless_freezes.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/course/presumed_effect.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/settle/suit_totals.h"
#include "app/litigation/history/settle/unknown_cash.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/lists/enforcement_list_row.h"
#include "app/litigation/lists/last_progress.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"

static void cached_day_fini(struct cached_deadlines_for_day *d)
{
    deadline_rows_fini(&d->todo_rows);
    deadline_rows_fini(&d->calendar_rows);
    json_decref(d->debts);
    json_decref(d->enforcements);
    buf_fini(&d->stage_inputs);
    buf_fini(&d->figures);
}

void cached_loan_free(struct cached_loan **loan)
{
    struct cached_loan *h = *loan;
    if (h == NULL) return;
    for (size_t i = 0; i < DAYS_HELD; i++) cached_day_fini(&h->days[i]);
    loan_history_free(&h->outline);
    free(h);
    *loan = NULL;
}

static bool is_todo_list_deadline(const struct deadline *row)
{
    return row->level != DEADLINE_QUIET ||
           (row->who == DEADLINE_OF_COURT && row->rests_until.year == 0 &&
            row->state != DEADLINE_RUNNING);
}

/* The deadline of a freeze without an end day is its first day, so all such freezes would be
 * overdue and hide those that really end. Lists and reminders take the end of its longest term, and
 * leave it out until that is near. LAW 民诉解释#485 */
static struct deadline deadline_as_listed(struct deadline row, struct date day)
{
    enum { URGENT_DAYS = 30 };
    if (!earliest_deadlines_lacks_end_of_freeze(&row)) return row;
    const bool is_near =
        row.latest.year != 0 && date_to_days(row.latest) - date_to_days(day) <= URGENT_DAYS;
    row.level = is_near ? DEADLINE_RED : DEADLINE_QUIET;
    if (is_near) row.last = row.latest;
    return row;
}

static bool is_deadline_shown_in_calendar(const struct deadline *deadline)
{
    return deadline->code == LAST_DAY_FEE || deadline->code == LAST_DAY_SUPPLEMENT ||
           deadline->code == LAST_DAY_HEARING || deadline->code == LAST_DAY_ACCEPT ||
           earliest_deadlines_lacks_end_of_freeze(deadline) || needless_freezes_include(deadline);
}

/* Returns the placeholder for a loan whose deadlines cannot be calculated. Any of those deadlines
 * may expire on any day, so the placeholder is due today. */
struct deadline placeholder_for_incalculable_deadlines(struct date today)
{
    static const struct deadline_wording wording = {
        "uncounted", "无法计算期限",
        .required_action = "请运维人员对账，定位无法读取的记录；该笔贷款的期限暂由人工核对",
        .consequence = "可能错过诉讼时效和保证期间"};
    struct deadline row = deadline_blank;
    row.wording = &wording;
    row.from = row.last = today;
    row.state = DEADLINE_DOUBTFUL;
    row.level = DEADLINE_RED;
    return row;
}

/* Calculates the loan's deadlines, and stores those for the to-do list and the calendar in `to`.
 * *all receives every deadline, including those shown in neither, and stays empty if the
 * calculation fails. */
static enum gz_err calculate_todo_and_calendar_deadlines(const struct cached_loan        *h,
                                                         const struct loan_history       *history,
                                                         struct cached_deadlines_for_day *to,
                                                         struct deadline_rows            *all)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    /* The deadlines in these two temporary lists borrow their texts instead of copying them. */
    struct deadline_rows                listed = {0}, ahead = {0};
    const struct date                   day = date_of_days(to->day);
    const struct deadline               uncounted = placeholder_for_incalculable_deadlines(day);
    const enum gz_err                   e =
        history == NULL ? GZ_CORRUPT : deadline_rows_calculate(history, day, NULL, all);
    if (e == GZ_MEMORY) return e;
    if (e != GZ_OK && !h->has_failed)
        log_line(LOG_WARNING, "screening", "no last days: %s matter=%lld", err_name(e),
                 (long long)h->id);
    if (e != GZ_OK || h->has_failed) POOL_APPEND(&pool, listed, &uncounted);
    POOL_EACH(calculated, *all) {
        const struct deadline row = deadline_as_listed(*calculated, day);
        if (is_todo_list_deadline(&row)) POOL_APPEND(&pool, listed, &row);
        else if (is_deadline_shown_in_calendar(&row)) POOL_APPEND(&pool, ahead, &row);
    }
    TRY(pool_check_for_failed_allocation(&pool));
    TRY(deadline_rows_copy(listed.all, listed.n, &to->todo_rows));
    return deadline_rows_copy(ahead.all, ahead.n, &to->calendar_rows);
}

bool cached_loan_has_day(const struct cached_loan *h, int64_t day)
{
    return h->days[day % DAYS_HELD].day == day;
}

static const struct suit_figures *figures_of_suit(const struct loan_history             *history,
                                                  const char                            *suit,
                                                  const struct cached_deadlines_for_day *d)
{
    return find_suit_figures_in_loan(
        &(struct loan_deadlines_view){.history = history, .figures = (const void *)d->figures.p},
        suit);
}

/* Whether the suit's debt is left out of totals, because another open suit carries it too. */
static bool is_debt_repeated(const struct loan_history *history, const char *suit,
                             const struct cached_deadlines_for_day *d)
{
    const struct suit_figures *f = figures_of_suit(history, suit, d);
    return f->is_open && f->open_debt == 0 &&
           money_fen(debt_total_owed_on_day(history, suit, date_of_days(d->day)).sum) > 0;
}

static bool is_debt_separate(const struct loan_history *history, const char *suit)
{
    POOL_EACH(other, history->suits)
        if (strcmp(other->reference, suit) != 0 &&
            loan_debt_suits_share_note(history, suit, other->reference))
            return false;
    return true;
}

static json_t *last_progress_json(struct last_progress p)
{
    if (p.what == NULL) return NULL;
    return JSON_OBJECT_OF(
        PUT_IF(p.on.year != 0, "on", p.on),
        PUT_IF(p.on.year == 0 && p.newest_known.year != 0, "after", p.newest_known),
        PUT("what", p.what));
}

static bool is_court_untold(const struct loan_history *history, const char *reference)
{
    POOL_EACH(check, history->checks)
        if ((check->kind == CHECK_COURT_UNTOLD || check->kind == CHECK_UPGRADE_SUM) &&
            strcmp(check->suit, reference) == 0)
            return true;
    return false;
}

/* What a suit that was not drafted here had recovered earlier is unknown until somebody says. */
static json_t *progress_and_cash_json(const struct loan_history *history, const char *reference,
                                      struct date day)
{
    const struct suit_in_history *suit = loan_history_suit_by_reference(history, reference);
    const struct money            recorded = money_of_fen(suit_recovered_fen(suit));
    const struct optional_amount  all = suit->is_entered ? suit_totals_all_cash(history, suit)
                                                         : (struct optional_amount){true, recorded};
    const bool                is_whole = all.is_known && !unknown_cash_follows_total(history, suit);
    const struct money        least = all.is_known ? all.sum : recorded;
    DEFER(json_unref) json_t *lacks = json_array();
    for (unsigned days = unknown_days_needed(history, reference); days != 0; days &= days - 1)
        json_array_append_new(lacks, json_string(unknown_days_label(days)));
    return JSON_OBJECT_OF(
        PUT_IF(is_whole, "recovered", all.sum),
        PUT_IF(!is_whole && money_fen(least) > 0, "recovered_since", least),
        PUT_IF_ANY("last_progress", last_progress_json(last_progress_of_suit(history, suit, day))),
        PUT_IF(is_court_untold(history, reference), "is_untold", (bool)true),
        PUT_IF(json_array_size(lacks) > 0, "lacks", json_incref(lacks)));
}

/* Stores what the list's row of a suit, or of the loan if suit is NULL, takes from the history, as
 * JSON text. Text takes less memory than an object, and lists are assembled from text anyway. */
static enum gz_err cache_debt_as_json(const struct loan_history *history, const char *suit,
                                      struct cached_deadlines_for_day *to)
{
    DEFER(json_unref) json_t  *debt = debt_brief_json(history, suit, date_of_days(to->day));
    DEFER(buf_fini) struct buf text = {0};
    if (suit != NULL && is_debt_repeated(history, suit, to))
        TRY(json_put(debt, "is_repeated", json_true()));
    if (suit != NULL && history->suits.n > 1)
        TRY(json_put(debt, "is_separate", json_boolean(is_debt_separate(history, suit))));
    DEFER(json_unref) json_t *row =
        suit == NULL ? json_object() : progress_and_cash_json(history, suit, date_of_days(to->day));
    TRY(json_put(row, "owed", json_incref(debt)));
    const int64_t fee = suit == NULL ? 0 : figures_of_suit(history, suit, to)->fee.to_pay;
    if (fee > 0) TRY(json_put(row, "fee_to_pay", json_of_money(money_of_fen(fee))));
    TRY(json_add_text(row, &text));
    json_t *kept = json_stringn((const char *)text.p, text.n);
    return json_put(to->debts, suit == NULL ? "" : suit, kept);
}

static enum gz_err cache_loan_and_suit_debts(const struct loan_history       *history,
                                             struct cached_deadlines_for_day *to)
{
    to->debts = json_object();
    to->owed = debt_total_owed_on_day(history, NULL, date_of_days(to->day));
    POOL_EACH(suit, history->suits) TRY(cache_debt_as_json(history, suit->reference, to));
    return cache_debt_as_json(history, NULL, to);
}

static bool has_estimated_rate(const struct judged_debt_inputs *judged, int32_t day)
{
    const struct judgment_debt_terms *t = &judged->terms;
    if (judgment_rate_is_estimate(&t->late.rate, day)) return true;
    if (judged->balance != NULL && judged->balance->restart.interest != RESTART_AS_JUDGED)
        return judgment_rate_is_estimate(&judged->balance->restart.rate, day);
    return interest_stages_are_estimate(t->on_principal, day) ||
           interest_stages_are_estimate(t->on_interest, day);
}

static enum gz_err cache_suit_stages_and_report_figures(int64_t                          loan_id,
                                                        const struct loan_history       *history,
                                                        const struct deadline_rows      *deadlines,
                                                        struct cached_deadlines_for_day *to)
{
    POOL_EACH(suit, history->suits) {
        struct facts_determining_suit_stage one = {.loan_id = loan_id};
        (void)snprintf(one.reference, sizeof one.reference, "%s", suit->reference);
        TRY(suit_stage_facts_from_history(history, suit->reference, date_of_days(to->day),
                                          &one.facts));
        TRY(buf_add(&to->stage_inputs, (struct bytes){(const uint8_t *)&one, sizeof one}));
        struct suit_figures figures = {.fee = court_fee_status_of_suit(history, suit, deadlines)};
        TRY(suit_figures_calculate(history, suit, &one.facts, date_of_days(to->day), &figures));
        figures.lacks_lpr = has_estimated_rate(&suit->judged, (int32_t)to->day - 1);
        TRY(buf_add(&to->figures, (struct bytes){(const uint8_t *)&figures, sizeof figures}));
        if (is_enforcement_stage(figures.stage))
            TRY(enforcement_row_add_to_json(history, suit, deadlines, date_of_days(to->day),
                                            &to->enforcements));
    }
    mark_suits_about_same_debt(history, (void *)to->figures.p);
    return GZ_OK;
}

enum gz_err cached_loan_calculate_day(struct cached_loan *h, const struct loan_history *history,
                                      int64_t day)
{
    DEFER(cached_day_fini) struct cached_deadlines_for_day made = {.day = day};
    DEFER(deadline_rows_fini) struct deadline_rows         deadlines = {0};
    TRY(calculate_todo_and_calendar_deadlines(h, history, &made, &deadlines));
    made.has_refund = deadline_rows_find(&deadlines, LAST_DAY_REFUND, NULL) != NULL;
    if (history != NULL)
        TRY(cache_suit_stages_and_report_figures(h->id, history, &deadlines, &made));
    if (history != NULL) TRY(cache_loan_and_suit_debts(history, &made));
    cached_day_fini(&h->days[day % DAYS_HELD]);
    h->days[day % DAYS_HELD] = made;
    made = (struct cached_deadlines_for_day){0};
    return GZ_OK;
}

static bool loan_has_todo_without_deadline(const struct loan_history *history)
{
    POOL_EACH(suit, history->suits)
        if (suit->is_end_unknown || suit->part_due_on.year != 0 || suit->enforce_from.year != 0 ||
            suit->effect_due_on.year != 0 || suit->remainder.overdue_since.year != 0 ||
            suit->course.unserved_on.year != 0 ||
            unknown_days_needed(history, suit->reference) != 0 ||
            presumed_effect_is_awaited(history, suit->reference) ||
            /* The list drops that suit's task once the loan is paid. */
            suit_event_ending_without_judgment(history, suit->reference) != NULL)
            return true;
    return history->checks.n > 0 || history->unclear_on.year != 0 ||
           history->unreviewed_on.year != 0;
}

enum gz_err cached_loan_calculate(struct cached_loan *h, struct bytes history_json,
                                  int64_t first_day, int day_count)
{
    DEFER(json_unref) json_t                     *json = json_parse(history_json);
    DEFER(loan_history_free) struct loan_history *history = NULL;
    const enum gz_err                             e = loan_history_decode(json, &history);
    if (e != GZ_CORRUPT) TRY(e);
    for (int64_t day = first_day; day < first_day + day_count; day++)
        if (!cached_loan_has_day(h, day)) TRY(cached_loan_calculate_day(h, history, day));
    if (history == NULL || h->outline != NULL) return GZ_OK;
    h->has_undated_task = loan_has_todo_without_deadline(history);
    return loan_history_outline(history, &h->outline);
}
