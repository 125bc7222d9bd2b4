#include "app/litigation/history/judgment.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/judgment_entries.h"
#include "app/litigation/history/judgment_money.h"
#include "app/litigation/history/loan_debt.h"
#include "app/litigation/history/suit_progress.h"
#include "app/litigation/settings/suit_settings.h"
#include "host/json_value.h"
#include "litigation/daily_interest.h"
#include "litigation/working_day.h"

enum { DAYS_OF_A_YEAR = 360 };

int64_t judgment_fen(const json_t *object, const char *member)
{
    struct money sum;
    return money_decode(json_member_bytes(object, member), &sum) == GZ_OK ? money_fen(sum) : 0;
}

int32_t judgment_day(const json_t *object, const char *member)
{
    struct date d;
    return date_decode(json_member_bytes(object, member), &d) == GZ_OK ? (int32_t)date_to_days(d)
                                                                       : 0;
}

/* --- how it was decided ----------------------------------------------------------------------- */

struct judgment judgment_of(const struct loan_history *history, const char *suit)
{
    const struct suit_course *course = &loan_history_suit(history, suit)->course;
    struct date               first = loan_event_on(suit_progress_last(history, suit, ON(DECIDED)));
    struct date               second = course->appeal_decided_on;
    if (suit_progress_end(history, suit) != NULL) return (struct judgment){0};
    if (first.year == 0)
        first = loan_event_on(suit_progress_last(history, suit, ON(DECISION_SERVED)));
    if (second.year == 0)
        second = loan_event_on(suit_progress_last(history, suit, ON(FINAL_SERVED)));
    if (course->mediated_on.year != 0 && day_number(course->mediated_on) >= day_number(first))
        return (struct judgment){course->mediated_on, SETTLEMENT_PAPER, first.year != 0, false};
    if (first.year == 0)
        return (struct judgment){
            .on = loan_event_on(suit_progress_last(history, suit, ON(EFFECTIVE)))};
    /* A second instance that came before the judgment was about a ruling, or has remanded. */
    const bool is_second = day_number(second) >= day_number(first);
    return (struct judgment){is_second ? second : first, JUDGMENT_PAPER, is_second,
                             second.year != 0 && !is_second};
}

const json_t *judgment_last_part(const struct loan_history *history, const char *suit)
{
    const json_t *last = NULL;
    JSON_EACH(entry, json_object_get(loan_history_suit(history, suit)->judged, "entries"))
        if (judgment_entry_counts(entry, "part")) last = entry;
    return last;
}

const json_t *judgment_part(const struct loan_history *history, const char *suit)
{
    const json_t         *part = judgment_last_part(history, suit);
    const bool            is_first = json_member_is(part, "instance", FIRST_INSTANCE);
    const struct judgment j = judgment_of(history, suit);
    if (j.is_retried && judgment_day(part, "day") < day_number(j.on)) return NULL;
    return is_first && j.is_second ? NULL : part;
}

/* --- the operative part ----------------------------------------------------------------------- */

enum liability liability_of(const json_t *row)
{
    static const char *const names[] = {"", "none", "thing", "general", "joint", "debtor"};
    enum liability           l = LIABLE_DEBTOR;
    while (l > LIABLE_UNNAMED && !json_member_is(row, "part", names[l])) l--;
    return l;
}

/* A settlement may fix the interest up to its last instalment, but deducts no instalment. */
int32_t judgment_deducted_until(const json_t *part)
{
    const int32_t named = judgment_day(part, "deducted_until");
    const int32_t counted = judgment_day(part, "counted_until"), made = judgment_day(part, "day");
    return named != 0 ? named : counted > made ? made - 1 : counted;
}

/* An absent rate is 0. False: it cannot be read. */
static bool decode_rate(const json_t *part, const char *member, int64_t *out)
{
    const struct bytes text = json_member_bytes(part, member);
    return text.n == 0 || rate_decode(text, out) == GZ_OK;
}

int judgment_day_base(const json_t *part)
{
    return json_member_is(part, "day_base", "365") ? 365 : DAYS_OF_A_YEAR;
}

/* The same for a rate in the paper's words. */
static bool decode_worded_rate(const json_t *part, const char *member, struct judged_rate *out)
{
    const struct bytes text = json_member_bytes(part, member);
    return text.n == 0 || judged_rate_decode(text, judgment_day_base(part), out);
}

static bool decode_rates(const json_t *part, struct owed_terms *t)
{
    return decode_rate(part, "rate", &t->rate) &&
           decode_rate(part, "compound_rate", &t->compound_rate) &&
           decode_worded_rate(part, "late_rate", &t->late.rate) &&
           (t->rate != 0 || decode_worded_rate(part, "rate_text", &t->floating));
}

/* A sum of 0 counts as entered: staff say so that nothing more is claimed. */
static struct late_penalty decode_late_penalty(const json_t *part)
{
    return (struct late_penalty){.sum = judgment_fen(part, "late_sum"),
                                 .from = judgment_day(part, "late_from"),
                                 .is_uncounted = json_member_is(part, "delay", DELAY_IS_REPLACED) &&
                                                 json_object_get(part, "late_sum") == NULL &&
                                                 json_object_get(part, "late_rate") == NULL};
}

static struct owed_terms decode_terms(const json_t *part, struct pool *pool)
{
    struct {
        struct dated_sum *all;
        size_t            n;
    } plan = {0}, bases = {0};
    const json_t *row;
    size_t        i;
    /* LAW 民法典#203 */
    json_array_foreach(json_object_get(part, "instalments"), i, row) {
        const struct date      due = working_day_from(date_of_days(judgment_day(row, "on"))).date;
        const struct dated_sum instalment = {day_number(due), judgment_fen(row, "amount")};
        if (i < OWED_INSTALMENTS_MAX) POOL_APPEND(pool, plan, &instalment);
    }
    json_array_foreach(json_object_get(part, "bases"), i, row) {
        const struct dated_sum base = {judgment_day(row, "on"), judgment_fen(row, "amount")};
        POOL_APPEND(pool, bases, &base);
    }
    return (struct owed_terms){
        .given = {[OWED_FEE] = judgment_fen(part, "fee"),
                  [OWED_COSTS] = judgment_fen(part, "costs"),
                  [OWED_INTEREST] = judgment_fen(part, "interest"),
                  [OWED_PENALTY] = judgment_fen(part, "penalty") + judgment_fen(part, "compound"),
                  [OWED_DAMAGES] = judgment_fen(part, "damages"),
                  [OWED_PRINCIPAL] = judgment_fen(part, "principal")},
        .counted_until = judgment_day(part, "counted_until"),
        .deducted_until = judgment_deducted_until(part),
        .interest_until = judgment_day(part, "runs_until_day"),
        .bases_n = bases.n,
        .bases = bases.all,
        .late = decode_late_penalty(part),
        .day_base = judgment_day_base(part),
        .has_delay = !json_member_is(part, "delay", DELAY_IS_REPLACED),
        .is_accelerated = json_member_is(part, "on_default", DEFAULT_MAKES_DUE),
        .instalments_n = plan.n,
        .instalments = plan.all};
}

/* LAW 法释〔2014〕8号#3
 * Money from a seizure or an auction counts from the day of the ruling, however late it arrives.
 * The paper's sums cannot allow for money that arrived after them. */
static void add_recovery(struct loan_history *history, const json_t *row,
                         struct operative_part *part)
{
    const int32_t seized = judgment_day(row, "seized_on"), open = part->terms.deducted_until + 1;
    const char   *key = loan_history_party(history, json_member_bytes(row, "by"));
    const struct bytes payer = bytes_str(key == NULL ? "" : key);
    struct dated_sum   paid = {judgment_day(row, "on"), judgment_fen(row, "amount")};
    if (seized != 0 && paid.day >= open) paid.day = seized > open ? seized : open;
    POOL_APPEND(&history->pool, part->recoveries, &paid);
    POOL_APPEND(&history->pool, part->payers, &payer);
    if (history->pool.has_failed) return;
    size_t at = part->recoveries.n - 1;
    for (; at > 0 && part->recoveries.all[at - 1].day > paid.day; at--) {
        part->recoveries.all[at] = part->recoveries.all[at - 1];
        part->payers.all[at] = part->payers.all[at - 1];
    }
    part->recoveries.all[at] = paid;
    part->payers.all[at] = payer;
}

void judgment_decode_part(struct loan_history *history, struct history_suit *suit)
{
    const json_t          *entry = judgment_part(history, suit->reference), *row;
    const char            *days = json_member_str(entry, "days");
    struct pool           *pool = &history->pool;
    size_t                 i;
    struct operative_part *part = suit->part =
        entry == NULL ? NULL : pool_alloc(pool, sizeof *part);
    if (part == NULL) return;
    part->terms = decode_terms(entry, pool);
    part->days = days[0] == 0 ? -1 : (int)strtol(days, NULL, 10);
    part->is_settlement = json_member_is(entry, "paper", SETTLEMENT_PAPER);
    part->is_unreadable = !decode_rates(entry, &part->terms);
    json_array_foreach(json_object_get(suit->judged, "lpr"), i, row) {
        struct lpr_quote quote;
        if (suit_settings_decode_lpr(row, &quote))
            POOL_APPEND(pool, part->terms.floating.later, &quote);
    }
    part->terms.late.rate.later = part->terms.floating.later;
    if (json_member_is(entry, "runs_until", UNTIL_EFFECT))
        part->interest_end = INTEREST_ENDS_IN_FORCE;
    if (json_member_is(entry, "runs_until", UNTIL_PAY_BY))
        part->interest_end = INTEREST_ENDS_WHEN_DUE;
    json_array_foreach(json_object_get(entry, "liable"), i, row) {
        const int64_t             principal = judgment_fen(row, "max_principal");
        const struct liable_party party = {pool_text(pool, json_member_bytes(row, "key")),
                                           liability_of(row), principal + judgment_fen(row, "max"),
                                           principal > 0};
        POOL_APPEND(pool, part->liable, &party);
    }
    json_array_foreach(json_object_get(suit->judged, "came_in"), i, row)
        add_recovery(history, row, part);
}

/* --- completing the history ------------------------------------------------------------------- */

/* The suit's notes that the bank's books have not settled. The list is in the pool. */
static struct name_list open_notes(const struct loan_history *history, const char *suit,
                                   struct pool *pool)
{
    const struct loan_event *filed = suit_progress_last(history, suit, ON(FILED));
    struct name_list         notes = {0};
    for (size_t i = 0; filed != NULL && i < filed->notes.n; i++)
        POOL_APPEND(pool, notes, &filed->notes.all[i]);
    const bool is_all = notes.n == 0;
    POOL_EACH(e, history->events) {
        if (is_all && e->kind == EVENT_LENT) POOL_APPEND(pool, notes, &e->note);
        if (e->kind != EVENT_SETTLED) continue;
        size_t kept = 0;
        POOL_EACH(note, notes)
            if (!bytes_eq(*note, e->note)) notes.all[kept++] = *note;
        notes.n = kept;
    }
    return notes;
}

static bool is_enforcement_waived(const struct loan_history *history, const char *suit)
{
    POOL_EACH(e, history->events)
        if (e->kind == EVENT_WAIVED && event_name_is(e->code, "enforce") &&
            event_name_is(e->suit, suit))
            return true;
    return false;
}

/* Sets paid_on or enforce_from, and settles the notes of a paid judgment. The day on which the
 * judgment takes effect may lie ahead; the notes are then settled from that day. */
static enum gz_err note_payment_state(struct loan_history *history, struct history_suit *suit)
{
    struct loan_debt  debt;
    const enum gz_err e =
        loan_debt_on(history, (struct debt_scope){.suit = suit->reference}, history->day, &debt);
    if (e != GZ_OK || debt.is_enforced) return e == GZ_CORRUPT ? GZ_OK : e;
    const bool is_paid = debt.sums.paid_on != OWED_NEVER;
    if (is_paid) suit->paid_on = date_of_days(debt.sums.paid_on);
    const struct name_list notes = open_notes(history, suit->reference, &history->pool);
    if (debt.effective_on.year == 0 || notes.n == 0) return GZ_OK;
    if (is_paid) {
        const struct date on =
            debt.sums.paid_on < day_number(debt.effective_on) ? debt.effective_on : suit->paid_on;
        POOL_EACH(note, notes)
            event_list_add(&history->events, (struct loan_event){EVENT_SETTLED, on, .note = *note});
    } else if ((debt.sums.total > 0 || debt.sums.is_penalty_open) && !debt.is_sold &&
               !is_enforcement_waived(history, suit->reference) &&
               suit_progress_last(history, suit->reference,
                                  ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED)) == NULL) {
        suit->enforce_from = date_of_days(day_number(debt.pay_by) + 1);
    }
    return GZ_OK;
}

/* A settlement takes effect when the last party signs for it, which many courts do not report.
 * Until that day is known, no instalment is overdue and no time for enforcement runs. */
static enum gz_err note_missing_effect(const struct loan_history *history,
                                       struct history_suit       *suit)
{
    const struct judgment j = judgment_of(history, suit->reference);
    const bool            is_mediated = j.paper != NULL && strcmp(j.paper, SETTLEMENT_PAPER) == 0;
    const bool       is_settlement = suit->part != NULL ? suit->part->is_settlement : is_mediated;
    struct loan_debt debt;
    if (!is_settlement || suit->paid_on.year != 0) return GZ_OK;
    const enum gz_err e =
        loan_debt_on(history, (struct debt_scope){.suit = suit->reference}, history->day, &debt);
    if (e == GZ_OK && debt.effective_on.year == 0 && !debt.is_all_sold) suit->effect_due_on = j.on;
    return e == GZ_CORRUPT ? GZ_OK : e;
}

/* Money counts from the filing on, or from the day after that of the judged sums if it is earlier.
 */
static int32_t first_day_of_money(const struct loan_history *history, const char *suit)
{
    const int32_t filed = loan_event_day(suit_progress_last(history, suit, ON(FILED)));
    const int32_t counted = judgment_day(judgment_last_part(history, suit), "counted_until");
    return counted != 0 && counted < filed ? counted + 1 : filed;
}

static struct judged_loan scope_of_money(const struct loan_facts *f, const struct loan_answer *a,
                                         const struct loan_history *history, const char *suit)
{
    const struct loan_event *filed = suit_progress_last(history, suit, ON(FILED));
    return (struct judged_loan){f, a, filed == NULL ? (struct name_list){0} : filed->notes,
                                first_day_of_money(history, suit)};
}

void judgments_count_recoveries(const struct loan_facts *f, const struct loan_answer *a,
                                struct loan_history *history)
{
    POOL_EACH(suit, history->suits) suit->recovered = judgment_money_unbooked(suit->judged);
    for (size_t i = 0; i < a->entries_n; i++) {
        struct history_suit *newest = NULL;
        int32_t              since = 1; /* a suit that was never filed has the day 0 */
        int64_t              amount = 0;
        if (a->entries[i].kind != LOAN_KIND_REPAYMENT) continue;
        POOL_EACH(suit, history->suits) {
            const struct judged_loan loan = scope_of_money(f, a, history, suit->reference);
            const int64_t            repaid = judgment_money_repaid(&loan, &a->entries[i]);
            if (repaid == 0 || loan.since < since) continue;
            newest = suit;
            since = loan.since;
            amount = repaid;
        }
        if (newest != NULL) newest->recovered += amount;
    }
}

/* A status that names nobody is the borrower's. */
static void mark_gone_parties(const struct loan_facts *f, const struct loan_answer *a,
                              struct loan_history *history)
{
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++) {
        if (e->kind != LOAN_KIND_STATUS || e->use != LOAN_USE_COUNTS ||
            !(loan_entry_says(e, LOAN_STATUS, "死亡") || loan_entry_says(e, LOAN_STATUS, "注销")))
            continue;
        const struct bytes name = loan_fact(f, &f->rows.records[e->place], "party.name");
        const char        *key =
            loan_history_party(history, name.n > 0 ? name : bytes_str(history->borrower));
        POOL_EACH(party, history->parties)
            if (party->key == key) party->gone_on = date_of_days(e->day);
    }
}

enum gz_err judgments_add(const json_t *settings, const struct loan_facts *f,
                          const struct loan_answer *a, struct loan_history *history)
{
    POOL_EACH(suit, history->suits) {
        const char *reference = suit->reference;
        /* A suit that was never drafted here has no page on which a part could be entered. */
        if (!judgment_is_known(history, reference) || suit->is_entered) continue;
        suit->judged = json_pack("{s:o, s:O*}", "entries", judgment_entries_of(f, reference), "lpr",
                                 json_object_get(settings, "lpr"));
        if (suit->judged == NULL) return GZ_MEMORY;
        const struct judged_loan loan = scope_of_money(f, a, history, reference);
        TRY(judgment_money_add(&loan, suit->judged));
        mark_gone_parties(f, a, history);
        judgment_decode_part(history, suit);
        TRY(loan_history_check(history));
        const struct loan_event *end =
            suit_progress_last(history, reference, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED));
        if (loan_event_has(end, HOW_PAID)) suit->paid_on = end->on;
        if (suit->part != NULL) TRY(note_payment_state(history, suit));
        else if (suit->paid_on.year == 0) suit->part_due_on = judgment_of(history, reference).on;
        TRY(note_missing_effect(history, suit));
    }
    return GZ_OK;
}
