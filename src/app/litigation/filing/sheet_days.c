#include "app/litigation/filing/sheet_days.h"

#include "app/evidence/enter_record_by_hand.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/loan/loan_access_scope.h"
#include "document/imported_record.h"
#include "litigation/loan/loan_record_fields.h"
#include "store/litigation/suit_table.h"

static int32_t day_in_field(const struct loan_facts *f, const struct voucher_record *r,
                            const char *field)
{
    struct date day;
    const bool  is_day = loan_parse_beijing_date(loan_field_value(f, r, field), &day) == GZ_OK;
    return is_day ? (int32_t)date_to_days(day) : 0;
}

/* A case's balance from staff counts only once it is approved, which the history knows. */
static bool is_balance_of_case_sheet(const struct loan_facts *f, const struct voucher_record *r)
{
    return record_is_current_and_of_kind(f, r, JUDGMENT_KIND) && voucher_is_imported(r) &&
           bytes_eq(voucher_recorded(r, BYTES_LIT("event")), BYTES_LIT("balance"));
}

struct sheet_balance sheet_days_balance_of(const struct loan_facts     *f,
                                           const struct voucher_record *r)
{
    if (is_balance_of_case_sheet(f, r))
        return (struct sheet_balance){day_in_field(f, r, "day"), true, true};
    if (!record_is_current_and_of_kind(f, r, "loan.balance")) return (struct sheet_balance){0};
    const int32_t day = day_in_field(f, r, "occurred_on");
    return (struct sheet_balance){day != 0 ? day : day_in_field(f, r, "occurred_at"),
                                  .is_imported = voucher_is_imported(r)};
}

void sheet_days_read(const struct loan_facts *f, struct sheet_presence *p)
{
    LOAN_RECORD_EACH(r, f) {
        const struct sheet_balance b = sheet_days_balance_of(f, r);
        if (b.day > p->newest_day) p->newest_day = b.day;
        if (b.day == 0 || !b.is_imported) continue;
        if (p->first_day == 0 || b.day < p->first_day) p->first_day = b.day;
        if (b.day < p->last_day) continue;
        p->last_day = b.day;
        p->is_case = b.is_case;
    }
}

struct suit_search {
    const struct loan_history *history;
    int64_t                    undecided_id;
};

static bool is_undecided(const struct loan_history *h, const struct suit_metadata *s)
{
    if (s->state == SUIT_DRAFTING || s->state == SUIT_DROPPED) return false;
    return suit_event_ending_without_judgment(h, s->reference) == NULL &&
           !suit_has_known_decision(h, s->reference) &&
           !loan_history_suit_by_reference(h, s->reference)->is_end_unknown;
}

static enum gz_err note_newest_undecided_suit(void *ctx, const struct suit_metadata *s)
{
    struct suit_search *x = ctx;
    if (s->id > x->undecided_id && is_undecided(x->history, s)) x->undecided_id = s->id;
    return GZ_OK;
}

static bool is_known_to_be_paid(const struct loan_history *h)
{
    const struct optional_amount debt = debt_total_owed_on_day(h, NULL, h->day);
    return debt.is_known && money_fen(debt.sum) == 0;
}

static bool is_booked_out(const struct loan_note_in_history *note)
{
    return note->is_written_off || (note->is_sold && !note->is_partly_sold);
}

static bool is_note_paid(const struct loan_history *h, const struct loan_note_in_history *note)
{
    return h->is_counted && loan_sums_total(note->overdue) == 0 && note->principal_not_due == 0;
}

/* A loan that is sold or written off leaves the bank's sheet, although its debt runs on. */
static bool has_left_books(const struct loan_history *h)
{
    bool has_booked_out = is_booked_out(&h->notes.whole);
    POOL_EACH(note, h->notes) {
        if (!is_booked_out(note) && !is_note_paid(h, note)) return false;
        has_booked_out |= is_booked_out(note);
    }
    return has_booked_out;
}

const struct judged_balance *sheet_days_last_of_expected_note(
    const struct loan_history *h, const struct loan_note_in_history *note)
{
    if (note->balances.n == 0 || is_booked_out(note) || is_note_paid(h, note)) return NULL;
    const struct judged_balance *last = &note->balances.all[note->balances.n - 1];
    return balance_verdict_total(last) > 0 ? last : NULL;
}

static void lower_to_oldest_note(const struct loan_history *h, struct sheet_presence *p)
{
    POOL_EACH(note, h->notes) {
        const struct judged_balance *last = sheet_days_last_of_expected_note(h, note);
        if (last != NULL && last->day < p->newest_day) p->newest_day = last->day;
    }
}

enum gz_err sheet_days_complete(const struct litigation_context *l, const struct loan_history *h,
                                struct sheet_presence *p)
{
    struct suit_search suits = {.history = h};
    const enum gz_err  e = loan_branch_of(l->bank, l->db, p->loan_id, &p->lent_by);
    if (e == GZ_MISSING) p->last_day = 0;
    else TRY(e);
    if (!p->is_case && h->notes.n > 1) lower_to_oldest_note(h, p);
    POOL_EACH(suit, h->suits) {
        const struct confirmed_balance *b = suit->judged.balance;
        if (b != NULL && days_since_1970_or_zero(b->entry->on) > p->newest_day)
            p->newest_day = days_since_1970_or_zero(b->entry->on);
    }
    p->is_listed = p->is_listed && !has_left_books(h) && !is_known_to_be_paid(h);
    TRY(suit_list_metadata_of_loan(l->db, p->loan_id, note_newest_undecided_suit, &suits));
    p->undecided_suit_id = suits.undecided_id;
    return GZ_OK;
}
