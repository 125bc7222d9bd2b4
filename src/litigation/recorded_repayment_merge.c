#include "litigation/recorded_repayment_merge.h"

#include "litigation/memory_pool.h"

const char *repayment_relation_name(enum repayment_relation_to_claim relation)
{
    static const char *const names[] = {"cited", "omitted", "later"};
    return names[relation];
}

const char *repayment_relation_label(enum repayment_relation_to_claim kind)
{
    static const char *const labels[] = {"起诉状已计入", "起诉状未计入", "起诉后还款"};
    return labels[kind];
}

const char *repayment_ruling_name(enum judge_ruling_on_repayment ruling)
{
    static const char *const names[] = {"open", "counted", "adopted", "declined"};
    return names[ruling];
}

static bool payments_are_on_same_day(struct claim_payment a, struct claim_payment b)
{
    return date_to_days(a.date) == date_to_days(b.date);
}

static bool is_same_payment(struct claim_payment a, struct claim_payment b)
{
    return payments_are_on_same_day(a, b) && money_cmp(a.amount, b.amount) == 0;
}

/* --- matching the repayments that the judge typed in with the loan's records ------------------ */

static void mark_as_entered_by_judge(struct recorded_repayment *r)
{
    r->is_entered_by_judge = true;
    if (r->ruling != REPAYMENT_COUNTED) r->ruling = REPAYMENT_ADOPTED;
}

/* Looks for a repayment record with the day and amount that the judge entered, and marks it as
 * entered by the judge. Returns false if there is none. Among equal records, it prefers one that
 * the complaint has not deducted. */
static bool match_judge_entered_repayment_to_record(struct recorded_repayments *recorded,
                                                    struct claim_payment        entered)
{
    struct recorded_repayment *found = NULL;
    POOL_EACH(r, *recorded)
        if (!r->is_entered_by_judge && is_same_payment(r->paid, entered) &&
            (found == NULL || found->relation == REPAYMENT_IN_COMPLAINT))
            found = r;
    if (found != NULL) mark_as_entered_by_judge(found);
    return found != NULL;
}

/* Matches the repayments that the judge typed in for one day with that day's records by their
 * total. A bank may book one payment as several records, such as one for each loan note. */
static bool match_entered_and_recorded_daily_totals(struct recorded_repayments          *recorded,
                                                    const struct judge_findings_of_fact *facts,
                                                    struct claim_payment payment_of_day)
{
    fen rest = 0;
    for (size_t i = 0; i < facts->repayments_n; i++)
        if (payments_are_on_same_day(facts->repayments[i], payment_of_day))
            rest += money_fen(facts->repayments[i].amount);
    POOL_EACH(r, *recorded)
        if (!r->is_entered_by_judge && payments_are_on_same_day(r->paid, payment_of_day))
            rest -= money_fen(r->paid.amount);
    if (rest != 0) return false;
    POOL_EACH(r, *recorded)
        if (payments_are_on_same_day(r->paid, payment_of_day)) mark_as_entered_by_judge(r);
    return true;
}

static void remove_judge_entered_repayments_of_day(struct judge_findings_of_fact *facts,
                                                   struct claim_payment           payment_of_day)
{
    size_t kept = 0;
    for (size_t i = 0; i < facts->repayments_n; i++)
        if (!payments_are_on_same_day(facts->repayments[i], payment_of_day))
            facts->repayments[kept++] = facts->repayments[i];
    facts->repayments_n = kept;
}

void repayments_merge_into_judge_findings(struct recorded_repayments    *recorded,
                                          struct judge_findings_of_fact *facts)
{
    size_t kept = 0;
    for (size_t i = 0; i < facts->repayments_n; i++)
        if (!match_judge_entered_repayment_to_record(recorded, facts->repayments[i]))
            facts->repayments[kept++] = facts->repayments[i];
    facts->repayments_n = kept;
    for (size_t i = 0; i < facts->repayments_n;) {
        if (match_entered_and_recorded_daily_totals(recorded, facts, facts->repayments[i]))
            remove_judge_entered_repayments_of_day(facts, facts->repayments[i]);
        else i++;
    }
    POOL_EACH(r, *recorded) {
        if (r->ruling != REPAYMENT_ADOPTED) continue;
        if (facts->repayments_n == COUNT_OF(facts->repayments)) {
            r->ruling = REPAYMENT_UNDECIDED;
            continue;
        }
        facts->repayments[facts->repayments_n++] = r->paid;
        facts->adopted_n++;
    }
}

bool recorded_repayments_contain(const struct recorded_repayments *recorded,
                                 struct claim_payment              paid)
{
    fen of_day = 0;
    POOL_EACH(r, *recorded) {
        if (is_same_payment(r->paid, paid)) return true;
        if (payments_are_on_same_day(r->paid, paid)) of_day += money_fen(r->paid.amount);
    }
    return of_day > 0 && of_day == money_fen(paid.amount);
}

/* --- adding up the repayments found in a loan's records --------------------------------------- */

struct repayment_total recorded_repayments_total(const struct recorded_repayments *recorded,
                                                 enum repayment_relation_to_claim  relation)
{
    struct repayment_total total = {0};
    POOL_EACH(r, *recorded)
        if (r->relation == relation &&
            money_add(total.amount, r->paid.amount, &total.amount) == GZ_OK)
            total.n++;
    return total;
}

enum gz_err repayment_total_append_chinese_text(struct repayment_total           total,
                                                enum repayment_relation_to_claim relation,
                                                struct buf                      *out)
{
    TRY(buf_addf(out, "%s%s%zu笔，共", repayment_relation_label(relation),
                 relation == REPAYMENT_LATER ? "" : "的还款", total.n));
    TRY(money_add_grouped(total.amount, out));
    return buf_add_str(out, "元");
}
