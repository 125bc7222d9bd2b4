#include "litigation/opening_balance.h"

int64_t opening_balance_all_interest(struct opening_balance b)
{
    return b.parts[BALANCE_INTEREST] + b.parts[BALANCE_PENALTY] + b.parts[BALANCE_COMPOUND];
}

static struct money *part_of_note(struct claim_loan_note *note, enum balance_part part)
{
    struct money *const parts[] = {&note->principal, &note->books_interest, &note->books_penalty,
                                   &note->books_compound};
    return parts[part];
}

struct opening_balance opening_balance_of_notes(struct claim_loan_note *notes, size_t n)
{
    struct opening_balance books = {.on = date_of_days(date_to_days(notes->interest_from) - 1)};
    for (struct claim_loan_note *note = notes; note < notes + n; note++) {
        if (!note->from_books || date_to_days(note->interest_from) != date_to_days(books.on) + 1)
            return (struct opening_balance){0};
        for (int part = 0; part < BALANCE_PARTS; part++)
            books.parts[part] += money_fen(*part_of_note(note, (enum balance_part)part));
    }
    return books;
}

/* Money that the books lack has paid what fell due first, and else the heavier debt. LAW 民法典#560
 */
static bool is_paid_before(const struct claim_loan_note *a, const struct claim_loan_note *b)
{
    if (date_to_days(a->maturity) != date_to_days(b->maturity))
        return date_to_days(a->maturity) < date_to_days(b->maturity);
    return claim_penalty_rate(a, a->annual_rate) > claim_penalty_rate(b, b->annual_rate);
}

/* Takes principal off a note, beginning with its earliest instalments. */
static enum gz_err shorten_schedule(struct claim_loan_note *note, fen cut, struct arena *arena)
{
    struct claim_instalment *left = arena_array(arena, note->schedule_n + 1, sizeof *left);
    size_t                   n = 0;
    if (left == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < note->schedule_n; i++) {
        const fen rest = money_fen(note->schedule[i].principal) - cut;
        if (rest > 0)
            left[n++] =
                (struct claim_instalment){note->schedule[i].due, money_of_fen((int64_t)rest)};
        cut = rest < 0 ? -rest : 0;
    }
    note->schedule = left;
    note->schedule_n = n;
    return GZ_OK;
}

static enum gz_err lower_part_of_notes(struct claim_loan_note *notes, size_t n,
                                       enum balance_part part, fen cut, struct arena *arena)
{
    while (cut > 0) {
        struct claim_loan_note *first = NULL;
        for (struct claim_loan_note *note = notes; note < notes + n; note++)
            if (money_fen(*part_of_note(note, part)) > 0 &&
                (first == NULL || is_paid_before(note, first)))
                first = note;
        assert(first != NULL);
        struct money *own = part_of_note(first, part);
        const fen     taken = cut < money_fen(*own) ? cut : money_fen(*own);
        *own = money_of_fen(money_fen(*own) - (int64_t)taken);
        if (part == BALANCE_PRINCIPAL) TRY(shorten_schedule(first, taken, arena));
        cut -= taken;
    }
    return GZ_OK;
}

enum gz_err opening_balance_lower_notes(struct opening_balance found, struct claim_loan_note *notes,
                                        size_t n, struct arena *arena)
{
    const struct opening_balance books = opening_balance_of_notes(notes, n);
    for (int part = 0; part < BALANCE_PARTS; part++)
        TRY(lower_part_of_notes(notes, n, (enum balance_part)part,
                                books.parts[part] - found.parts[part], arena));
    return GZ_OK;
}
