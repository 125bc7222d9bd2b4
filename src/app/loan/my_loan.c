#include "app/loan/my_loan.h"

#include <stdlib.h>

#include "app/loan/loan_note.h"

/* Year 0 is no day. */
static struct date earlier_of(struct date a, struct date b)
{
    if (a.year == 0 || b.year == 0) return a.year == 0 ? b : a;
    return date_to_days(a) < date_to_days(b) ? a : b;
}

static enum gz_err note_left(const struct loan_note *n, struct money *left)
{
    *left = n->drawn;
    for (size_t i = 0; i < n->repaid_n; i++)
        TRY(money_subtract(*left, n->repaid[i].principal, left));
    return GZ_OK;
}

static struct date next_due_of(const struct loan_note *n, struct date today)
{
    for (size_t i = 0; i < n->plan_n; i++)
        if (!n->plan[i].was_early && date_to_days(n->plan[i].due) >= date_to_days(today))
            return n->plan[i].due;
    return date_to_days(n->maturity) >= date_to_days(today) ? n->maturity : (struct date){0};
}

static bool note_reaches_today(const struct loan_facts *f, const struct loan_note *n,
                               struct money left)
{
    const struct bytes balance = loan_fact(f, n->last_repayment, "balance");
    struct money       booked;
    const bool agrees = money_decode(balance, &booked) == GZ_OK && money_cmp(booked, left) == 0;
    if (money_fen(left) == 0) return agrees;
    return (agrees || balance.n == 0) &&
           loan_fact_record(f, "loan.repayment_plan", n->drawdown->note) != NULL;
}

static enum gz_err add_note(const struct loan_facts *f, const struct voucher_record *drawdown,
                            struct date today, struct loan_note *n, struct my_loan *out)
{
    const char  *why;
    struct money left = {0};
    TRY(loan_note_read(f, drawdown, today, n, &why));
    TRY(note_left(n, &left));
    TRY(money_add(out->left, left, &out->left));
    out->reaches_today &= note_reaches_today(f, n, left);
    out->borrowed_on = out->is_drawn ? earlier_of(out->borrowed_on, n->drawn_on) : n->drawn_on;
    out->is_drawn = true;
    out->overdue_since = earlier_of(out->overdue_since, n->overdue_since);
    if (money_fen(left) != 0) out->next_due = earlier_of(out->next_due, next_due_of(n, today));
    return GZ_OK;
}

enum gz_err my_loan_read(const struct loan_facts *f, struct date today, struct my_loan *out)
{
    const struct voucher_record *contract = loan_fact_record(f, "loan.contract", 0);
    struct my_loan               loan = {.reaches_today = f->rows.unpublished == 0};
    if (contract == NULL) return GZ_MISSING;
    TRY(loan_day(loan_fact(f, contract, "occurred_at"), &loan.borrowed_on));
    struct loan_note *n = calloc(1, sizeof *n);
    enum gz_err       e = n == NULL ? GZ_MEMORY : GZ_OK;
    for (size_t i = 0; e == GZ_OK && i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        if (bytes_eq(r->kind, BYTES_LIT("loan.drawdown")) &&
            voucher_find(&f->rows, "loan.drawdown", r->note) == r)
            e = add_note(f, r, today, n, &loan);
    }
    free(n);
    TRY(e);
    *out = loan;
    return GZ_OK;
}
