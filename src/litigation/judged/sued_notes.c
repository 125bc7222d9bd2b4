#include "litigation/judged/sued_notes.h"

#include <string.h>

#include "litigation/loan/loan_note.h"

static int32_t day_of(struct date d)
{
    return (int32_t)date_to_days(d);
}

/* Returns a copy of the items with room for `more`, or NULL if the pool has failed. */
static void *copy_items(const void *items, size_t n, size_t more, size_t size,
                        struct memory_pool *pool)
{
    void *copy = pool_alloc(pool, (n + more) * size + 1);
    return copy == NULL || n == 0 ? copy : memcpy(copy, items, n * size);
}
/* Points owner->list to such a copy, and returns it. */
#define OWN_LIST(owner, list, more, pool)                                                          \
    ({                                                                                             \
        void *owned =                                                                              \
            copy_items((owner)->list, (owner)->list##_n, more, sizeof *(owner)->list, pool);       \
        if (owned == NULL) (owner)->list##_n = 0;                                                  \
        (owner)->list = owned;                                                                     \
        owned;                                                                                     \
    })

/* --- converting from and to a claim's input --------------------------------------------------- */

struct sued_note sued_note_of_terms(const char *number, struct claim_loan_note terms,
                                    struct memory_pool *pool)
{
    terms.cutoff = (struct date){0};
    terms.costs = NULL;
    terms.costs_n = 0;
    (void)OWN_LIST(&terms, pay_days, 0, pool);
    (void)OWN_LIST(&terms, rate_steps, 0, pool);
    (void)OWN_LIST(&terms, schedule, 0, pool);
    (void)OWN_LIST(&terms, payments, 0, pool);
    (void)OWN_LIST(&terms, split_payments, 0, pool);
    return (struct sued_note){number, terms};
}

struct sued_notes sued_notes_of_claim(const struct claim_input *in, struct memory_pool *pool)
{
    struct sued_notes notes = {0};
    for (size_t i = 0; i < in->payments_n; i++) POOL_APPEND(pool, notes.payments, &in->payments[i]);
    for (const struct claim_loan_note *given = in->notes; given < in->notes + in->notes_n;
         given++) {
        struct sued_note note = sued_note_of_terms("", *given, pool);
        note.terms.bankruptcy_on = claim_bankruptcy_date(in, given);
        notes.cutoff = day_of(claim_cutoff_date(in, given));
        POOL_APPEND(pool, notes, &note);
    }
    return notes;
}

struct claim_input sued_notes_to_claim(struct sued_notes notes, struct memory_pool *pool)
{
    struct claim_loan_note *terms = pool_alloc(pool, notes.n * sizeof *terms);
    if (terms == NULL) return (struct claim_input){0};
    for (size_t i = 0; i < notes.n; i++) terms[i] = notes.all[i].terms;
    return (struct claim_input){.notes = terms,
                                .notes_n = notes.n,
                                .payments = notes.payments.all,
                                .payments_n = notes.payments.n,
                                .cutoff = date_of_days(notes.cutoff)};
}

struct sued_notes sued_notes_copy(struct sued_notes notes, struct memory_pool *pool)
{
    struct sued_notes copy = {.cutoff = notes.cutoff};
    POOL_EACH(note, notes) POOL_APPEND(pool, copy, note);
    POOL_EACH(paid, notes.payments) POOL_APPEND(pool, copy.payments, paid);
    return copy;
}

/* --- the terms after the complaint ------------------------------------------------------------ */

int32_t sued_note_due_day(const struct sued_note *note)
{
    const struct claim_loan_note *q = &note->terms;
    const bool                    is_early =
        q->accelerated_on.year != 0 && day_of(q->accelerated_on) < day_of(q->maturity);
    return day_of(is_early ? q->accelerated_on : q->maturity);
}

static void fall_due(struct sued_note *note, int32_t day)
{
    if (day < sued_note_due_day(note)) note->terms.accelerated_on = date_of_days(day);
}

void sued_notes_fall_due(struct sued_notes notes, int32_t day)
{
    POOL_EACH(note, notes) fall_due(note, day > notes.cutoff ? day : notes.cutoff);
}

static void append_rate_changes(struct claim_loan_note *q, const struct value_timeline *rates,
                                int32_t cutoff, struct memory_pool *pool)
{
    struct claim_rate_change *steps = OWN_LIST(q, rate_steps, rates->n, pool);
    if (steps == NULL) return;
    while (q->rate_steps_n > 0 && day_of(steps[q->rate_steps_n - 1].from) >= cutoff)
        q->rate_steps_n--;
    int64_t rate = q->rate_steps_n > 0 ? steps[q->rate_steps_n - 1].annual_rate : q->annual_rate;
    for (size_t i = 0; i < rates->n && q->rate_steps_n < CLAIM_RATE_STEPS_MAX; i++) {
        const struct value_timeline_period change = rates->periods[i];
        const bool is_over = i + 1 < rates->n && rates->periods[i + 1].first_day <= cutoff;
        if (is_over || change.value == rate) continue;
        rate = change.value;
        steps[q->rate_steps_n++] = (struct claim_rate_change){
            date_of_days(change.first_day > cutoff ? change.first_day : cutoff), rate};
    }
}

static void append_pay_days(struct claim_loan_note *q, const struct loan_note *n, int32_t cutoff,
                            struct memory_pool *pool)
{
    const bool is_periodic = q->pay_days_n == 0 && q->posting != POSTING_AT_MATURITY;
    struct interest_posting_date *days = OWN_LIST(q, pay_days, n->rows_n, pool);
    if (days == NULL || is_periodic) return;
    for (const struct loan_instalment *row = n->rows; row < n->rows + n->rows_n; row++) {
        const struct date last = q->pay_days_n > 0 ? days[q->pay_days_n - 1].to : q->interest_from;
        const bool        is_later = row->due >= cutoff && row->due > day_of(last);
        if (is_later && row->interest > 0 && row->due < n->maturity &&
            q->pay_days_n < CLAIM_PAY_DAYS_MAX)
            days[q->pay_days_n++] = (struct interest_posting_date){date_of_days(row->due),
                                                                   date_of_days(row->adjusted_due)};
    }
}

/* Principal that was repaid early counts for the next instalments, as in the complaint. */
static void append_instalments(struct claim_loan_note *q, const struct loan_note *n, int32_t cutoff,
                               struct memory_pool *pool)
{
    struct claim_instalment *list = OWN_LIST(q, schedule, n->rows_n, pool);
    int64_t                  due = 0, listed = n->drawn - money_fen(q->principal);
    if (list == NULL) return;
    for (size_t i = 0; i < q->schedule_n; i++) listed += money_fen(list[i].principal);
    for (const struct loan_instalment *row = n->rows; row < n->rows + n->rows_n; row++) {
        const int32_t last = q->schedule_n > 0 ? day_of(list[q->schedule_n - 1].due) : 0;
        const bool    is_later = row->adjusted_due >= cutoff && row->adjusted_due > last;
        due = due + row->principal < n->drawn ? due + row->principal : n->drawn;
        if (!is_later || due <= listed || row->adjusted_due >= day_of(q->maturity) ||
            q->schedule_n == CLAIM_INSTALMENTS_MAX)
            continue;
        list[q->schedule_n++] =
            (struct claim_instalment){date_of_days(row->adjusted_due), money_of_fen(due - listed)};
        listed = due;
    }
}

void sued_note_append_later_terms(struct sued_note *note, const struct loan_note *recorded,
                                  int32_t cutoff, struct memory_pool *pool)
{
    append_rate_changes(&note->terms, &recorded->rates, cutoff, pool);
    if (recorded->accelerated_on >= cutoff) fall_due(note, recorded->accelerated_on);
    if (note->terms.from_books) return; /* Such a claim does not use the plan. */
    append_pay_days(&note->terms, recorded, cutoff, pool);
    append_instalments(&note->terms, recorded, cutoff, pool);
}

/* --- payments --------------------------------------------------------------------------------- */

size_t sued_notes_find_target(struct sued_notes notes, const struct payment_target *target)
{
    if (target == NULL || target->note == NULL || target->note[0] == 0) return notes.n;
    size_t index = 0;
    while (index < notes.n && strcmp(notes.all[index].number, target->note) != 0) index++;
    return index;
}

struct claim_split_payment sued_note_kept_split(const struct sued_note *note, struct dated_sum paid,
                                                const struct payment_target *target)
{
    const struct date day = date_of_days(paid.day);
    if (!note->terms.from_books || payment_target_stated(target) > paid.amount)
        return (struct claim_split_payment){.date = day};
    return (struct claim_split_payment){
        day, money_of_fen(target->principal), money_of_fen(target->interest),
        money_of_fen(target->penalty), money_of_fen(target->compound)};
}

int64_t claim_split_payment_total(struct claim_split_payment split)
{
    return money_fen(split.principal) + money_fen(split.interest) + money_fen(split.penalty) +
           money_fen(split.compound);
}

static void add_payment_to_note(struct sued_note *note, struct dated_sum paid,
                                const struct payment_target *target, struct memory_pool *pool)
{
    struct claim_loan_note          *q = &note->terms;
    const struct claim_split_payment split = sued_note_kept_split(note, paid, target);
    const int64_t                    rest = paid.amount - claim_split_payment_total(split);
    struct claim_split_payment      *splits = OWN_LIST(q, split_payments, 1, pool);
    struct claim_payment            *payments = OWN_LIST(q, payments, 1, pool);
    if (splits == NULL || payments == NULL) return;
    if (rest < paid.amount) splits[q->split_payments_n++] = split;
    if (rest > 0)
        payments[q->payments_n++] = (struct claim_payment){split.date, money_of_fen(rest)};
}

void sued_notes_add_payment(struct sued_notes *notes, struct dated_sum paid,
                            const struct payment_target *target, struct memory_pool *pool)
{
    const size_t index = sued_notes_find_target(*notes, target);
    for (size_t i = 0; i < notes->n; i++) {
        const int32_t first = day_of(notes->all[i].terms.interest_from);
        if ((index == i || index == notes->n) && paid.day < first) paid.day = first;
    }
    const struct claim_payment whole = {date_of_days(paid.day), money_of_fen(paid.amount)};
    if (index < notes->n) add_payment_to_note(&notes->all[index], paid, target, pool);
    else if (paid.amount > 0) POOL_APPEND(pool, notes->payments, &whole);
}

/* Returns how many payments are left. */
static size_t drop_payments_after(struct claim_payments list, int32_t day, struct memory_pool *pool,
                                  struct dated_sums *later)
{
    size_t kept = 0;
    POOL_EACH(paid, list) {
        const struct dated_sum sum = {day_of(paid->date), money_fen(paid->amount)};
        if (sum.day > day) POOL_APPEND(pool, *later, &sum);
        else list.all[kept++] = *paid;
    }
    return kept;
}

static void drop_split_payments_after(struct claim_loan_note *q, int32_t day,
                                      struct memory_pool *pool, struct dated_sums *later)
{
    struct claim_split_payment *list = OWN_LIST(q, split_payments, 0, pool);
    size_t                      kept = 0;
    for (size_t i = 0; list != NULL && i < q->split_payments_n; i++) {
        const struct dated_sum sum = {day_of(list[i].date), claim_split_payment_total(list[i])};
        if (sum.day > day) POOL_APPEND(pool, *later, &sum);
        else list[kept++] = list[i];
    }
    q->split_payments_n = kept;
}

void sued_notes_drop_payments_after(struct sued_notes *notes, int32_t day, struct memory_pool *pool,
                                    struct dated_sums *later)
{
    notes->payments.n = drop_payments_after(notes->payments, day, pool, later);
    POOL_EACH(note, *notes) {
        struct claim_loan_note *q = &note->terms;
        struct claim_payment   *own = OWN_LIST(q, payments, 0, pool);
        q->payments_n =
            drop_payments_after((struct claim_payments){own, q->payments_n}, day, pool, later);
        drop_split_payments_after(q, day, pool, later);
    }
}
