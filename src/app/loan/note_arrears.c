#include "app/loan/note_arrears.h"

#include "litigation/fen.h"

/* What has fallen due while the plan is gone through. */
struct due_so_far {
    const struct note_instalment *last;
    int64_t                       principal, interest;
    int64_t                       last_interest; /* of the last instalment */
};

struct repaid_sum {
    int64_t principal, interest;
};

static struct repaid_sum repaid_through(const struct loan_note *n, int64_t day)
{
    struct repaid_sum sum = {0};
    for (size_t i = 0; i < n->repaid_n && date_to_days(n->repaid[i].date) <= day; i++) {
        sum.principal += money_fen(n->repaid[i].principal);
        sum.interest += money_fen(n->repaid[i].plain_interest);
    }
    return sum;
}

/* Planned interest, less that of principal which was repaid early: by the days of the period. */
static int64_t interest_of(const struct loan_note *n, const struct due_so_far *due,
                           const struct note_instalment *k)
{
    const int64_t planned = money_fen(n->drawn) - due->principal;
    const int64_t from = date_to_days(due->last == NULL ? n->drawn_on : due->last->due);
    const int64_t to = date_to_days(k->due);
    fen           borne = 0;
    for (int64_t day = from; day < to; day++) {
        const int64_t left = money_fen(n->drawn) - repaid_through(n, day).principal;
        borne += left < planned ? left : planned;
    }
    return planned <= 0 || to <= from
               ? money_fen(k->interest)
               : (int64_t)(money_fen(k->interest) * borne / (planned * (fen)(to - from)));
}

static void add_due(const struct loan_note *n, const struct note_instalment *k,
                    struct due_so_far *due)
{
    const int64_t repaid = repaid_through(n, date_to_days(k->due)).interest;
    due->last_interest = k->was_early ? money_fen(k->interest) : interest_of(n, due, k);
    if (!k->was_early) due->interest += due->last_interest;
    else if (due->interest < repaid) due->interest = repaid; /* up to that day */
    due->principal += money_fen(k->principal);
    due->last = k;
}

static bool is_accelerated(const struct loan_note *n, int64_t day)
{
    return n->accelerated_on.year != 0 && date_to_days(n->accelerated_on) <= day;
}

/* Interest may be short by a twentieth of an instalment's: days on which principal was overdue bore
 * penalty interest in its place, and rates fall. */
static bool is_all_paid(const struct loan_note *n, const struct due_so_far *due, int64_t day)
{
    const struct repaid_sum repaid = repaid_through(n, day);
    const int64_t principal = is_accelerated(n, day) ? money_fen(n->drawn) : due->principal;
    return repaid.principal >= principal &&
           20 * (due->interest - repaid.interest) <= due->last_interest;
}

/* Principal that was repaid early counts for the next instalments. Is there more than one? */
static bool is_ahead(const struct loan_note *n, const struct due_so_far *due, int64_t repaid)
{
    size_t later = 0;
    for (size_t i = 0; i < n->plan_n; i++)
        later += &n->plan[i] > due->last && money_fen(n->plan[i].principal) > 0;
    return repaid > due->principal && later > 1;
}

/* The claim can begin on the last day on which interest fell due, with what was repaid later. What
 * was repaid late, and paid for no more than was due, is done with too. What was repaid ahead is
 * left to the calculation, which then begins earlier. */
static void note_all_paid(struct loan_note *n, struct due_so_far *due, int64_t day)
{
    const struct repaid_sum repaid = repaid_through(n, day);
    const int64_t           more = repaid.interest - due->interest;
    const bool is_more = repaid.principal > due->principal || 20 * more > due->last_interest;
    const bool is_late = day > date_to_days(due->last->due);
    n->overdue_since = (struct date){0};
    if (due->last_interest > 0 && !(is_late && is_more) && !is_ahead(n, due, repaid.principal)) {
        n->interest_from = due->last->due;
        n->counted_from = date_of_days(day + 1);
    }
    if (more < 0) due->interest = repaid.interest; /* rates fell, and the plan was not made anew */
}

void note_find_arrears(struct loan_note *n, struct date today)
{
    const int64_t     end = date_to_days(today);
    struct due_so_far due = {0};
    n->overdue_since = (struct date){0};
    n->interest_from = n->counted_from = n->drawn_on;
    for (size_t i = 0, k = 0; i <= n->plan_n; i++) {
        const int64_t next = i < n->plan_n ? date_to_days(n->plan[i].due) : end + 1;
        const int64_t until = next <= end ? next : end + 1;
        for (; k < n->repaid_n && date_to_days(n->repaid[k].date) < until; k++) {
            const int64_t day = date_to_days(n->repaid[k].date);
            if (n->overdue_since.year != 0 && is_all_paid(n, &due, day))
                note_all_paid(n, &due, day);
        }
        if (until > end) break;
        add_due(n, &n->plan[i], &due);
        if (is_all_paid(n, &due, next)) note_all_paid(n, &due, next);
        else if (n->overdue_since.year == 0) n->overdue_since = n->plan[i].due;
    }
    const bool is_first =
        n->overdue_since.year == 0 || is_accelerated(n, date_to_days(n->overdue_since));
    if (is_first && is_accelerated(n, end) &&
        repaid_through(n, end).principal < money_fen(n->drawn))
        n->overdue_since = n->accelerated_on;
}
