#include "app/loan/loan_note.h"

#include <stdlib.h>
#include <string.h>

#include "app/loan/note_arrears.h"
#include "base/beijing.h"
#include "base/time.h"

static const char no_amount[] = "一条记录的金额或日期不能使用：请先更正这条记录";

static bool is_before(struct date a, struct date b)
{
    return date_to_days(a) < date_to_days(b);
}

/* The records of a kind that belong to the note, by a field. NULL: no memory. */
static const struct voucher_record **list_of_note(const struct loan_facts *f, const char *kind,
                                                  const struct voucher_record *drawdown,
                                                  const char *by, size_t *n)
{
    const struct voucher_record **rows = calloc(f->rows.records_n + 1, sizeof(void *));
    if (rows != NULL) *n = voucher_list(&f->rows, kind, drawdown->note, by, rows);
    return rows;
}

static void free_list(const struct voucher_record ***rows)
{
    free((void *)*rows);
}

/* --- plan ------------------------------------------------------------------------------------- */

/* Instalments stand in the order of their days, each day once. */
static enum gz_err add_instalment(struct loan_note *n, struct note_instalment k)
{
    size_t i = n->plan_n;
    while (i > 0 && is_before(k.due, n->plan[i - 1].due)) i--;
    if (i > 0 && !is_before(n->plan[i - 1].due, k.due)) {
        TRY(money_add(n->plan[i - 1].principal, k.principal, &n->plan[i - 1].principal));
        return money_add(n->plan[i - 1].interest, k.interest, &n->plan[i - 1].interest);
    }
    if (n->plan_n == NOTE_INSTALMENTS_MAX) return GZ_LIMIT;
    memmove(&n->plan[i + 1], &n->plan[i], (n->plan_n - i) * sizeof n->plan[0]);
    n->plan[i] = k;
    n->plan_n++;
    return GZ_OK;
}

static enum gz_err read_instalment(const struct loan_facts *f, const struct voucher_record *r,
                                   struct note_instalment *out)
{
    TRY(loan_day(loan_fact(f, r, "due_date"), &out->due));
    TRY(voucher_amount(&f->rows, r, "principal", &out->principal));
    return voucher_amount(&f->rows, r, "interest", &out->interest);
}

/* The rows of all plans of a note; those that were taken are NULL. */
struct plan_rows {
    const struct loan_facts      *f;
    const struct voucher_record **rows;
    size_t                        n;
    int64_t                       until;  /* the first day that a later plan rules */
    size_t                        made_n; /* the days on which plans were made, the last first */
    int64_t                       made[NOTE_INSTALMENTS_MAX];
};

/* The one that was recorded last, of any plan or of one version. */
static const struct voucher_record *newest_row(const struct plan_rows *p,
                                               const struct bytes     *version)
{
    const struct voucher_record *newest = NULL;
    for (size_t i = 0; i < p->n; i++)
        if (p->rows[i] != NULL && (newest == NULL || p->rows[i]->seq > newest->seq) &&
            (version == NULL || bytes_eq(loan_fact(p->f, p->rows[i], "plan_version"), *version)))
            newest = p->rows[i];
    return newest;
}

static void leave_out_instalment(struct plan_rows *p, struct bytes version, struct bytes number)
{
    for (size_t i = 0; i < p->n; i++)
        if (p->rows[i] != NULL && bytes_eq(loan_fact(p->f, p->rows[i], "instalment"), number) &&
            bytes_eq(loan_fact(p->f, p->rows[i], "plan_version"), version))
            p->rows[i] = NULL;
}

/* The plan that was recorded last. An instalment that it has twice counts as it was recorded
 * last. */
static enum gz_err take_plan(struct plan_rows *p, struct loan_note *out)
{
    const struct voucher_record *r = newest_row(p, NULL);
    const struct bytes           version = loan_fact(p->f, r, "plan_version");
    int64_t                      first = p->until, made = p->until;
    for (; r != NULL; r = newest_row(p, &version)) {
        struct note_instalment k = {0};
        struct date            day;
        TRY(read_instalment(p->f, r, &k));
        TRY(loan_day(loan_fact(p->f, r, "occurred_at"), &day));
        if (date_to_days(day) < made) made = date_to_days(day);
        if (date_to_days(k.due) < first) first = date_to_days(k.due);
        if (date_to_days(k.due) < p->until) TRY(add_instalment(out, k));
        leave_out_instalment(p, version, loan_fact(p->f, r, "instalment"));
    }
    if (p->made_n == COUNT_OF(p->made)) return GZ_LIMIT;
    p->made[p->made_n++] = made;
    p->until = first < made + 1 ? first : made + 1;
    return GZ_OK;
}

static struct money planned_through(const struct loan_note *n, int64_t day)
{
    int64_t sum = 0;
    for (size_t i = 0; i < n->plan_n && date_to_days(n->plan[i].due) <= day; i++)
        sum += money_fen(n->plan[i].principal);
    return money_of_fen(sum);
}

/* A plan is made anew when principal was repaid early: that was an instalment of its day. */
static enum gz_err add_repaid_early(struct loan_note *n, int64_t made)
{
    const int64_t          planned = money_fen(planned_through(n, made));
    const int64_t          room = money_fen(n->drawn) - money_fen(planned_through(n, INT64_MAX));
    int64_t                repaid = 0, interest = 0;
    struct note_instalment k = {.due = date_of_days(made), .was_early = true};
    for (size_t i = 0; i < n->repaid_n && date_to_days(n->repaid[i].date) <= made; i++) {
        repaid += money_fen(n->repaid[i].principal);
        if (date_to_days(n->repaid[i].date) == made)
            interest += money_fen(n->repaid[i].plain_interest);
    }
    const int64_t early = repaid - planned < room ? repaid - planned : room;
    if (early <= 0) return GZ_OK;
    for (size_t i = 0; i < n->plan_n; i++)
        if (date_to_days(n->plan[i].due) == made) interest = 0; /* it is that instalment's */
    k.principal = money_of_fen(early);
    k.interest = money_of_fen(interest);
    return add_instalment(n, k);
}

/* A plan that was made anew stands in the place of the instalments that were to come then. What no
 * plan has is due at the end. */
static enum gz_err read_plan(const struct loan_facts *f, struct loan_note *out, const char **why)
{
    struct plan_rows p = {.f = f, .until = INT64_MAX};
    DEFER(free_list)
    const struct voucher_record **rows =
        list_of_note(f, "loan.repayment_plan", out->drawdown, "due_date", &p.n);
    if (rows == NULL) return GZ_MEMORY;
    p.rows = rows;
    while (newest_row(&p, NULL) != NULL) {
        const enum gz_err e = take_plan(&p, out);
        if (e == GZ_LIMIT) *why = "一笔借据的还款计划超过400期";
        TRY(e);
    }
    if (p.made_n > 0) out->planned_on = date_of_days(p.made[0]);
    while (p.made_n > 1) TRY(add_repaid_early(out, p.made[--p.made_n - 1]));
    struct note_instalment rest = {.due = out->maturity};
    return money_subtract(out->drawn, planned_through(out, INT64_MAX), &rest.principal) != GZ_OK ||
                   money_fen(rest.principal) == 0
               ? GZ_OK
               : add_instalment(out, rest);
}

/* --- repayments ------------------------------------------------------------------------------- */

static enum gz_err read_repayment(const struct loan_facts *f, const struct voucher_record *r,
                                  struct note_repayment *out)
{
    struct money penalty, compound;
    TRY(loan_day(loan_fact(f, r, "occurred_at"), &out->date));
    TRY(voucher_amount(&f->rows, r, "principal", &out->principal));
    TRY(voucher_amount(&f->rows, r, "interest", &out->plain_interest));
    TRY(voucher_amount(&f->rows, r, "penalty", &penalty));
    TRY(voucher_amount(&f->rows, r, "compound", &compound));
    TRY(money_add(out->plain_interest, penalty, &out->interest));
    return money_add(out->interest, compound, &out->interest);
}

static enum gz_err read_repayments(const struct loan_facts *f, struct loan_note *out,
                                   const char **why)
{
    size_t n = 0;
    DEFER(free_list)
    const struct voucher_record **rows =
        list_of_note(f, "loan.repayment", out->drawdown, "occurred_at", &n);
    if (rows == NULL) return GZ_MEMORY;
    *why = "一笔借据的还款超过1000次";
    if (n > NOTE_REPAYMENTS_MAX) return GZ_LIMIT;
    *why = no_amount;
    for (size_t i = 0; i < n; i++) TRY(read_repayment(f, rows[i], &out->repaid[out->repaid_n++]));
    if (n > 0) out->last_repayment = rows[n - 1];
    return GZ_OK;
}

/* --- notices ---------------------------------------------------------------------------------- */

bool loan_notice_arrived(const struct loan_facts *f, const struct voucher_record *r)
{
    const struct bytes delivery = loan_fact(f, r, "delivery");
    return bytes_eq(delivery, BYTES_LIT("已送达")) || bytes_eq(delivery, BYTES_LIT("已签收"));
}

bool loan_notice_accelerates(const struct loan_facts *f, const struct voucher_record *r)
{
    return bytes_eq(loan_fact(f, r, "notice_kind"), BYTES_LIT("宣布提前到期"));
}

enum gz_err loan_notice_day(const struct loan_facts *f, const struct voucher_record *r,
                            struct date *out)
{
    const struct bytes at = loan_fact(f, r, "delivered_at");
    return loan_day(at.n > 0 ? at : loan_fact(f, r, "occurred_at"), out);
}

/* Early maturity is over once a plan was made anew; a notice that arrives after the maturity makes
 * nothing due that is not due already. */
static enum gz_err take_notice(const struct loan_facts *f, const struct voucher_record *r,
                               struct loan_note *out)
{
    struct date day;
    if (!loan_notice_arrived(f, r)) return GZ_OK;
    TRY(loan_notice_day(f, r, &day));
    if (!loan_notice_accelerates(f, r)) {
        out->reminded_on = day;
        return GZ_OK;
    }
    if (out->accelerated_on.year == 0 && is_before(day, out->maturity) &&
        !is_before(day, out->drawn_on) && !is_before(day, out->planned_on))
        out->accelerated_on = day;
    return GZ_OK;
}

/* A notice that names no note is about all of them. */
static enum gz_err read_notices(const struct loan_facts *f, struct loan_note *out, const char **why)
{
    DEFER(free_list)
    const struct voucher_record **rows = calloc(f->rows.records_n + 1, sizeof(void *));
    if (rows == NULL) return GZ_MEMORY;
    const size_t n = voucher_list(&f->rows, "loan.notice", 0, "occurred_at", rows);
    *why = no_amount;
    for (size_t i = 0; i < n; i++)
        if (rows[i]->note == 0 || rows[i]->note == out->drawdown->note)
            TRY(take_notice(f, rows[i], out));
    return GZ_OK;
}

enum gz_err loan_note_read(const struct loan_facts *f, const struct voucher_record *drawdown,
                           struct date today, struct loan_note *out, const char **why)
{
    *out = (struct loan_note){.drawdown = drawdown, .no = loan_fact(f, drawdown, "note_no")};
    const struct bytes           end = loan_fact(f, drawdown, "term.end");
    const struct voucher_record *contract = loan_fact_record(f, "loan.contract", 0);
    *why = no_amount;
    TRY(voucher_amount(&f->rows, drawdown, "amount", &out->drawn));
    TRY(loan_day(loan_fact(f, drawdown, "occurred_at"), &out->drawn_on));
    TRY(loan_day(end.n > 0 ? end : loan_fact(f, contract, "term.end"), &out->maturity));
    out->planned_on = out->drawn_on;
    TRY(read_repayments(f, out, why));
    TRY(read_plan(f, out, why));
    TRY(read_notices(f, out, why));
    note_find_arrears(out, today);
    /* One about arrears that were paid since tells nothing of these. */
    if (out->reminded_on.year != 0 && is_before(out->reminded_on, out->overdue_since))
        out->reminded_on = (struct date){0};
    return GZ_OK;
}
