#include "litigation/recorded_repayment_merge.h"

#include "litigation/payment_parts.h"

enum { SMALL_TOTAL_FEN = 100 }; /* The bank tolerates as much: LOAN_LITTLE_FEN. */

const char *repayment_relation_name(enum repayment_relation_to_claim relation)
{
    static const char *const names[] = {"cited", "omitted", "later", "uncounted"};
    return names[relation];
}

const char *repayment_relation_label(enum repayment_relation_to_claim kind)
{
    static const char *const labels[] = {"起诉状已计入", "起诉状未计入", "起诉后还款",
                                         "未按原记录计入"};
    return labels[kind];
}

const char *repayment_ruling_name(enum judge_ruling_on_repayment ruling)
{
    static const char *const names[] = {"open", "counted", "adopted", "declined", "cancelled"};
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

static bool is_part_of(const struct recorded_repayment *r, struct claim_payment paid)
{
    return r->payment != 0 && is_same_payment((struct claim_payment){r->paid.date, r->whole}, paid);
}

/* --- the parts of one payment ----------------------------------------------------------------- */

static bool are_treated_alike(const struct recorded_repayment *a,
                              const struct recorded_repayment *b)
{
    return a->relation == b->relation && a->cause == b->cause &&
           (date_is_same(a->changed_on, b->changed_on) ||
            a->changed_on.year + b->changed_on.year == 0) &&
           a->needs_ruling == b->needs_ruling && a->is_admitted_late == b->is_admitted_late &&
           a->is_counted_otherwise == b->is_counted_otherwise;
}

static void find_payment_of_part(const struct recorded_repayments *recorded,
                                 struct recorded_repayment *own, struct memory_pool *pool)
{
    struct {
        struct payment_part *all;
        size_t               n;
    } alike = {0};
    size_t at = 0, n = 0;
    fen    sum = 0;
    POOL_EACH(r, *recorded) {
        if (!payments_are_on_same_day(r->paid, own->paid) || !are_treated_alike(r, own)) continue;
        const struct payment_part part = {0, r->payer, r->number, r->note,
                                          bytes_eq(r->channel, BYTES_LIT("减免"))};
        if (r == own) at = alike.n;
        POOL_APPEND(pool, alike, &part);
    }
    if (pool->has_failed || payment_parts_find_first(alike.all, alike.n, at) != at) return;
    POOL_EACH(r, *recorded) {
        if (!payments_are_on_same_day(r->paid, own->paid) || !are_treated_alike(r, own)) continue;
        if (payment_parts_find_first(alike.all, alike.n, n++) != at || r == own) continue;
        r->payment = own->payment = (size_t)(own - recorded->all) + 1;
        sum += money_fen(r->paid.amount);
    }
    POOL_EACH(r, *recorded)
        if (r->payment != 0 && r->payment == own->payment)
            r->whole = money_of_fen((int64_t)sum + money_fen(own->paid.amount));
}

void recorded_repayments_find_payments(struct recorded_repayments *recorded,
                                       struct memory_pool         *pool)
{
    POOL_EACH(r, *recorded)
        if (r->payment == 0 && r->number.n > 0) find_payment_of_part(recorded, r, pool);
}

static bool are_seen_together(const struct recorded_repayment *a,
                              const struct recorded_repayment *b)
{
    return a->payment != 0 && a->payment == b->payment && a->ruling == b->ruling &&
           a->is_entered_by_judge == b->is_entered_by_judge &&
           a->is_adopted_unasked == b->is_adopted_unasked &&
           (a->reason == NULL || b->reason == NULL || strcmp(a->reason, b->reason) == 0);
}

bool recorded_repayment_is_further_part(const struct recorded_repayments *recorded,
                                        const struct recorded_repayment  *r)
{
    for (const struct recorded_repayment *earlier = recorded->all; earlier < r; earlier++)
        if (are_seen_together(earlier, r)) return true;
    return false;
}

struct recorded_repayments recorded_repayments_join(const struct recorded_repayments *recorded,
                                                    struct memory_pool               *pool)
{
    struct recorded_repayments payments = {0};
    POOL_EACH(part, *recorded) {
        struct recorded_repayment *whole = NULL;
        POOL_EACH(one, payments)
            if (are_seen_together(one, part)) whole = one;
        if (whole == NULL) {
            POOL_APPEND(pool, payments, part);
            continue;
        }
        const struct recorded_repayment first = *whole;
        if (whole->parts.n == 0) POOL_APPEND(pool, whole->parts, &first);
        POOL_APPEND(pool, whole->parts, part);
        whole->paid.amount =
            money_of_fen(money_fen(first.paid.amount) + money_fen(part->paid.amount));
    }
    return payments;
}

/* --- deducting small repayments unasked ------------------------------------------------------- */

/* A payment may precede the complaint's day and yet be recorded only after its draft. */
static bool is_news_before_decision(const struct recorded_repayment *r, struct date decided_on)
{
    return (r->relation == REPAYMENT_LATER || r->relation == REPAYMENT_OMITTED) &&
           (decided_on.year == 0 || date_to_days(r->paid.date) < date_to_days(decided_on));
}

/* The bank amends no claim for such payments, so the court has nothing but their records. */
void recorded_repayments_mark_small(struct recorded_repayments *recorded, struct date decided_on)
{
    fen total = 0;
    POOL_EACH(r, *recorded)
        if (is_news_before_decision(r, decided_on)) total += money_fen(r->paid.amount);
    POOL_EACH(r, *recorded)
        r->is_small = total <= SMALL_TOTAL_FEN && is_news_before_decision(r, decided_on);
}

void recorded_repayments_adopt_small(struct recorded_repayments *recorded)
{
    POOL_EACH(r, *recorded) {
        if (!r->is_small || r->ruling != REPAYMENT_UNDECIDED) continue;
        r->ruling = REPAYMENT_ADOPTED;
        r->is_adopted_unasked = true;
    }
}

static void remove_adopted_repayment(struct judge_findings_of_fact *facts,
                                     struct claim_payment           paid)
{
    size_t at = facts->repayments_n - facts->adopted_n;
    while (!is_same_payment(facts->repayments[at], paid)) at++;
    for (; at + 1 < facts->repayments_n; at++) facts->repayments[at] = facts->repayments[at + 1];
    facts->repayments_n--;
    facts->adopted_n--;
}

bool recorded_repayments_release_small(struct recorded_repayments    *recorded,
                                       struct judge_findings_of_fact *facts)
{
    const size_t before = facts->repayments_n;
    POOL_EACH(r, *recorded) {
        if (!r->is_adopted_unasked) continue;
        remove_adopted_repayment(facts, r->paid);
        r->ruling = REPAYMENT_UNDECIDED;
        r->is_adopted_unasked = false;
    }
    return facts->repayments_n < before;
}

bool recorded_repayment_awaits_ruling(const struct recorded_repayment *r)
{
    return r->ruling == REPAYMENT_UNDECIDED && !r->is_small;
}

/* --- matching the repayments that the judge typed in with the loan's records ------------------ */

static void mark_as_entered_by_judge(struct recorded_repayment *r)
{
    r->is_entered_by_judge = true;
    r->is_adopted_unasked = false;
    if (r->ruling != REPAYMENT_COUNTED) r->ruling = REPAYMENT_ADOPTED;
}

/* What the judge types is matched with the repayments that stand before those that the bank has
 * cancelled. Otherwise one that was reversed and booked anew would be deducted twice. */
enum { RANK_STANDING, RANK_DOUBTFUL, RANK_CANCELLED, RANKS };

/* A late admission does not show that the books have the payment which the judge finds missing. */
static bool can_match(const struct recorded_repayment *r, int rank)
{
    const int own = r->needs_ruling ? RANK_DOUBTFUL : RANK_CANCELLED;
    if (r->is_entered_by_judge || r->is_admitted_late) return false;
    return r->relation != REPAYMENT_UNCOUNTED || own <= rank;
}

/* Looks for a repayment record with the day and amount that the judge entered, and marks it as
 * entered by the judge. Returns false if there is none. Among equal records, it prefers one that
 * the complaint has not deducted. */
static bool match_judge_entered_repayment_to_record(struct recorded_repayments *recorded,
                                                    struct claim_payment entered, int rank)
{
    struct recorded_repayment *found = NULL;
    POOL_EACH(r, *recorded)
        if (can_match(r, rank) && is_same_payment(r->paid, entered) &&
            (found == NULL || found->relation == REPAYMENT_IN_COMPLAINT))
            found = r;
    if (found != NULL) mark_as_entered_by_judge(found);
    return found != NULL;
}

static bool match_entered_repayment_to_parts(struct recorded_repayments *recorded,
                                             struct claim_payment entered, int rank)
{
    size_t found = 0;
    POOL_EACH(r, *recorded) {
        if (!can_match(r, rank) || !is_part_of(r, entered)) continue;
        if (found == 0) found = r->payment;
        if (r->payment == found) mark_as_entered_by_judge(r);
    }
    return found != 0;
}

/* Matches the repayments that the judge typed in for one day with that day's records by their
 * total. A bank may book one payment as several records, such as one for each loan note. */
static bool match_entered_and_recorded_daily_totals(struct recorded_repayments          *recorded,
                                                    const struct judge_findings_of_fact *facts,
                                                    struct claim_payment payment_of_day, int rank)
{
    fen rest = 0;
    for (size_t i = 0; i < facts->repayments_n; i++)
        if (payments_are_on_same_day(facts->repayments[i], payment_of_day))
            rest += money_fen(facts->repayments[i].amount);
    POOL_EACH(r, *recorded)
        if (can_match(r, rank) && payments_are_on_same_day(r->paid, payment_of_day))
            rest -= money_fen(r->paid.amount);
    if (rest != 0) return false;
    POOL_EACH(r, *recorded)
        if (can_match(r, rank) && payments_are_on_same_day(r->paid, payment_of_day))
            mark_as_entered_by_judge(r);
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

static void match_entered_repayments(struct recorded_repayments    *recorded,
                                     struct judge_findings_of_fact *facts, int rank)
{
    size_t kept = 0;
    for (size_t i = 0; i < facts->repayments_n; i++)
        if (!match_judge_entered_repayment_to_record(recorded, facts->repayments[i], rank) &&
            !match_entered_repayment_to_parts(recorded, facts->repayments[i], rank))
            facts->repayments[kept++] = facts->repayments[i];
    facts->repayments_n = kept;
    for (size_t i = 0; i < facts->repayments_n;) {
        if (match_entered_and_recorded_daily_totals(recorded, facts, facts->repayments[i], rank))
            remove_judge_entered_repayments_of_day(facts, facts->repayments[i]);
        else i++;
    }
}

void repayments_merge_into_judge_findings(struct recorded_repayments    *recorded,
                                          struct judge_findings_of_fact *facts)
{
    for (int rank = RANK_STANDING; rank < RANKS; rank++)
        match_entered_repayments(recorded, facts, rank);
    POOL_EACH(r, *recorded) {
        if (r->ruling != REPAYMENT_ADOPTED) continue;
        if (facts->repayments_n == COUNT_OF(facts->repayments)) {
            r->ruling = REPAYMENT_UNDECIDED;
            r->is_small = r->is_adopted_unasked = false;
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
        if (is_same_payment(r->paid, paid) || is_part_of(r, paid)) return true;
        if (r->relation != REPAYMENT_UNCOUNTED && payments_are_on_same_day(r->paid, paid))
            of_day += money_fen(r->paid.amount);
    }
    return of_day > 0 && of_day == money_fen(paid.amount);
}

bool recorded_repayments_are_doubled(const struct recorded_repayments *recorded)
{
    POOL_EACH(r, *recorded) {
        if (!r->is_counted_otherwise || r->ruling != REPAYMENT_ADOPTED) continue;
        POOL_EACH(now, *recorded)
            if (now->relation != REPAYMENT_UNCOUNTED && now->ruling != REPAYMENT_DECLINED &&
                strncmp(now->key, r->key, strcspn(r->key, "/") + 1) == 0)
                return true;
    }
    return false;
}

/* --- adding up the repayments found in a loan's records --------------------------------------- */

struct repayment_total recorded_repayments_total(const struct recorded_repayments *recorded,
                                                 enum repayment_relation_to_claim  relation)
{
    struct repayment_total total = {0};
    POOL_EACH(r, *recorded)
        if (r->relation == relation && (relation != REPAYMENT_UNCOUNTED || r->needs_ruling) &&
            money_add(total.amount, r->paid.amount, &total.amount) == GZ_OK)
            total.n += !recorded_repayment_is_further_part(recorded, r);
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
