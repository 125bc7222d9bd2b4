/* The account of fees, tried with invented cases. Each is made from a seed, which a failure names.
 */
#include "litigation/judged/fee_account.h"

#include <inttypes.h>

#include "check.h"

#define YUAN(n) ((int64_t)(n) * 100)

enum { CASES = 20000, LIST_MAX = 6, PAID = 100, DECIDED = 200, FINAL = 230, LAST = 300 };

static uint64_t seed, random_state;

static int64_t random_below(int64_t n)
{
    random_state = random_state * 6364136223846793005u + 1442695040888963407u;
    return (int64_t)((random_state >> 33) % (uint64_t)n);
}

static bool one_in(int64_t n)
{
    return random_below(n) == 0;
}

static int32_t day_between(int32_t first, int32_t last)
{
    return first + (int32_t)random_below(last - first + 1);
}

#define EXPECT(condition)                                                                          \
    if (!(condition)) fail_msg("seed %" PRIu64 ": %s", seed, #condition)

/* A case with room for its lists. It points into itself. */
struct invented {
    struct fee_facts   facts;
    struct fee_payment others[LIST_MAX + 1];
    struct dated_sum   sums[4][LIST_MAX];
    struct fee_refund  refunds[LIST_MAX];
    struct fee_balance balances[LIST_MAX];
};

/* The claim is 103,000.00, whose fee is 2,360.00. */
static void open_case(struct invented *v, enum fee_stage stage)
{
    *v = (struct invented){.facts = {.claimed = YUAN(103000),
                                     .acceptance = YUAN(2360),
                                     .overpayments.all = v->sums[0],
                                     .others.all = v->others,
                                     .stage = stage,
                                     .ended_on = stage == FEES_PENDING ? 0 : FINAL,
                                     .refunds.all = v->refunds,
                                     .balances.all = v->balances,
                                     .closings.all = v->sums[2],
                                     .moves.all = v->sums[3],
                                     .repaid.all = v->sums[1]}};
    if (stage == FEES_DECIDED)
        v->facts.decision = (struct fee_decision){DECIDED, .named = NO_NAMED_FEES};
    if (stage == FEES_BY_BALANCE) v->facts.decision.day = DECIDED;
}

static void pay(struct invented *v, enum fee_kind kind, int32_t day, int64_t amount)
{
    v->others[v->facts.others.n++] = (struct fee_payment){kind, day, .amount = amount};
}

static void add(struct dated_sums *list, int32_t day, int64_t amount)
{
    list->all[list->n++] = (struct dated_sum){day, amount};
}

static void refund(struct invented *v, int32_t day, int64_t amount, enum refund_subject subject)
{
    v->refunds[v->facts.refunds.n++] = (struct fee_refund){day, amount, subject};
}

static void add_sheet(struct invented *v, int32_t day, int64_t fee)
{
    v->balances[v->facts.balances.n++] = (struct fee_balance){day, fee, .is_from_sheet = true};
}

struct settled {
    struct fee_account account;
    int64_t            debt_change;
    int64_t            fee, outlays; /* in the debt at last, if the defendants pay nothing */
};

/* Returns the sum of the changes after a day. */
static int64_t change_after(struct dated_sums changes, int32_t day)
{
    int64_t sum = 0;
    POOL_EACH(one, changes) {
        EXPECT(one == changes.all || one[-1].day <= one->day);
        if (one->day > day) sum += one->amount;
    }
    return sum;
}

static struct settled settle(const struct fee_facts *f)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct fee_debt_changes             changes = {0};
    struct settled                      s = {.account = fee_account_settle(f, &pool, &changes)};
    struct fee_balance                  last = {.fee = f->decision.to_bank};
    EXPECT(changes.balances.n == f->balances.n);
    POOL_EACH(b, changes.balances) {
        EXPECT(b->fee >= 0 && b->outlays >= 0);
        last = *b;
    }
    s.debt_change = change_after(changes.fee, 0) + change_after(changes.outlays, 0);
    s.fee = last.fee + change_after(changes.fee, last.day);
    s.outlays = last.outlays + change_after(changes.outlays, last.day);
    return s;
}

static void assert_debt(const struct invented *v, int fee, int outlays)
{
    assert_int_equal(settle(&v->facts).fee, YUAN(fee));
    assert_int_equal(settle(&v->facts).outlays, YUAN(outlays));
}

static void assert_parts(const struct invented *v, int borne, int owed, int refunded, int due)
{
    const struct fee_account a = settle(&v->facts).account;
    assert_int_equal(a.borne, YUAN(borne));
    assert_int_equal(a.owed, YUAN(owed));
    assert_int_equal(a.refunded, YUAN(refunded));
    assert_int_equal(a.due, YUAN(due));
    assert_int_equal(a.paid, YUAN(borne + owed + refunded + due));
}

/* --- worked examples -------------------------------------------------------------------------- */

static void open_three_fees(struct invented *v, enum fee_stage stage)
{
    open_case(v, stage);
    pay(v, FEE_KIND_PRESERVATION, PAID, YUAN(1035));
    pay(v, FEE_KIND_ANNOUNCEMENT, PAID, YUAN(260));
}

static void a_stored_part_covers_what_was_paid_by_its_day(void **)
{
    struct invented v;
    open_three_fees(&v, FEES_DECIDED);
    assert_parts(&v, 260, 0, 0, 3395);
    v.facts.decision.to_bank = YUAN(260);
    assert_parts(&v, 0, 260, 0, 3395);
    v.facts.decision.to_bank = YUAN(1035);
    assert_parts(&v, 260, 1035, 0, 2360);
    v.facts.decision.to_bank = YUAN(3655);
    assert_parts(&v, 0, 3655, 0, 0);
    v.facts.decision.to_bank = 0;
    v.others[0].day = DECIDED + 1;
    assert_parts(&v, 1295, 0, 0, 2360);
}

static void a_decision_shows_fees_that_nobody_entered(void **)
{
    struct invented v;
    open_case(&v, FEES_DECIDED);
    v.facts.acceptance = 0;
    v.facts.decision.named = (struct named_fees){YUAN(1180), FEE_UNSTATED, YUAN(1035)};
    v.facts.decision.to_bank = YUAN(2215);
    assert_parts(&v, 0, 2215, 0, 0);
    /* The spare half of the fee is no reason to lower the debt, but anything beyond it is. */
    refund(&v, FINAL, YUAN(1180), REFUNDS_COURT_FEE);
    assert_parts(&v, 0, 2215, 1180, 0);
    refund(&v, FINAL + 1, YUAN(1035), REFUNDS_COURT_FEE);
    assert_parts(&v, 0, 1180, 2215, 0);
}

static void an_omitted_fee_is_borne(void **)
{
    struct invented v;
    open_three_fees(&v, FEES_DECIDED);
    v.facts.decision.named = (struct named_fees){YUAN(2360), FEE_UNSTATED, 0};
    assert_parts(&v, 1295, 0, 0, 2360);
}

static void an_appeal_fee_returns_after_a_remand_and_half_after_a_withdrawal(void **)
{
    struct invented v;
    open_case(&v, FEES_DECIDED);
    v.facts.decision.to_bank = YUAN(2360);
    pay(&v, FEE_KIND_APPEAL, DECIDED + 5, YUAN(2360));
    assert_parts(&v, 2360, 2360, 0, 0);
    v.facts.appeal_withdrawn_on = DECIDED + 20;
    assert_parts(&v, 1180, 2360, 0, 1180);
    v.facts.appeal_withdrawn_on = 0;
    v.facts.remanded_on = DECIDED + 20;
    v.facts.decision.day = LAST; /* The second trial's judgment does not make it due again. */
    assert_parts(&v, 0, 2360, 0, 2360);
}

static void a_closed_refund_stays_closed_but_a_later_one_opens(void **)
{
    struct invented v;
    open_three_fees(&v, FEES_DECIDED);
    add(&v.facts.overpayments, PAID, YUAN(100));
    refund(&v, PAID + 5, 0, REFUNDS_COURT_FEE);
    add(&v.facts.closings, PAID + 5, 0);
    assert_parts(&v, 260, 0, 100, 3395);
    refund(&v, FINAL + 5, YUAN(2360), REFUNDS_COURT_FEE);
    assert_parts(&v, 260, 0, 2460, 1035);
    add(&v.facts.closings, FINAL + 5, 0);
    assert_parts(&v, 1295, 0, 2460, 0);
}

static void a_rest_of_one_yuan_is_borne(void **)
{
    struct invented v;
    open_case(&v, FEES_ESTIMATED);
    v.facts.is_halved = true;
    v.facts.acceptance = YUAN(1181);
    assert_parts(&v, 1181, 0, 0, 0);
    v.facts.acceptance++;
    assert_int_equal(settle(&v.facts).account.due, 101);
}

/* The fee of 103,015.50 is 2,360.31. */
static void a_rounded_fee_is_halved_as_it_was_charged(void **)
{
    struct invented v;
    open_case(&v, FEES_ESTIMATED);
    v.facts.is_halved = true;
    v.facts.claimed += 1550;
    assert_parts(&v, 1180, 0, 0, 1180);
}

static void without_its_share_the_bank_bears_a_lost_suit_and_a_halved_settlement(void **)
{
    struct invented v;
    open_case(&v, FEES_DECIDED);
    v.facts.decision.banks_share = -1;
    v.facts.decision.is_lost = true;
    assert_true(settle(&v.facts).account.is_due_unknown);
    v.facts.decision.is_summary_procedure = true;
    assert_parts(&v, 1180, 0, 0, 1180);
    v.facts.decision.is_lost = false;
    v.facts.decision.is_settlement = true;
    v.facts.decision.to_bank = YUAN(1000);
    assert_parts(&v, 180, 1000, 0, 1180);
}

static void what_exceeds_any_notice_is_due_at_once(void **)
{
    struct invented v;
    open_case(&v, FEES_PENDING);
    pay(&v, FEE_KIND_PRESERVATION, PAID, YUAN(21340));
    v.others[0].excess = YUAN(19206);
    assert_parts(&v, 2360 + 2134, 0, 0, 19206);
    assert_int_equal(settle(&v.facts).account.due_early_since, PAID);
}

/* --- after the judgment ----------------------------------------------------------------------- */

static void an_outlay_of_the_enforcement_is_owed_and_its_return_settles_only_itself(void **)
{
    for (enum refund_subject subject = 0; subject <= REFUNDS_OUTLAY; subject += REFUNDS_OUTLAY) {
        struct invented v;
        open_case(&v, FEES_DECIDED);
        v.facts.acceptance = v.facts.decision.to_bank = YUAN(7300);
        pay(&v, FEE_KIND_OTHER, FINAL + 20, YUAN(8000));
        assert_parts(&v, 8000, 7300, 0, 0);
        v.facts.enforced_on = FINAL + 20;
        assert_parts(&v, 0, 15300, 0, 0);
        assert_debt(&v, 7300, 8000);
        refund(&v, LAST, YUAN(5000), subject);
        assert_debt(&v, 7300, 3000);
        refund(&v, LAST + 1, YUAN(3000), subject);
        assert_parts(&v, 0, 7300, 8000, 0);
        assert_debt(&v, 7300, 0);
    }
}

static void an_appraisal_is_of_the_enforcement_only_after_the_decision(void **)
{
    struct invented v;
    open_case(&v, FEES_DECIDED);
    pay(&v, FEE_KIND_APPRAISAL, DECIDED, YUAN(8000));
    assert_parts(&v, 8000, 0, 0, 2360);
    v.others[0].day++;
    assert_parts(&v, 0, 8000, 0, 2360);
    refund(&v, LAST, YUAN(8000), REFUNDS_UNSTATED);
    assert_parts(&v, 0, 0, 8000, 2360);
}

static void open_ledger(struct invented *v, int paid)
{
    open_case(v, FEES_BY_BALANCE);
    v->facts.acceptance = YUAN(paid);
    add_sheet(v, FINAL, YUAN(2780));
}

static void a_refund_takes_what_was_paid_beyond_a_balance_and_then_lowers_it(void **)
{
    struct invented v;
    open_ledger(&v, 0);
    assert_parts(&v, 0, 2780, 0, 0);
    assert_false(settle(&v.facts).account.is_due_unknown);
    refund(&v, FINAL + 1, YUAN(2780), REFUNDS_COURT_FEE);
    assert_parts(&v, 0, 0, 2780, 0);
    assert_debt(&v, 0, 0);
    v.refunds[0].day = FINAL;
    assert_parts(&v, 0, 2780, 2780, 0);
    assert_debt(&v, 2780, 0);

    open_ledger(&v, 5560);
    assert_true(settle(&v.facts).account.is_due_unknown);
    refund(&v, FINAL + 1, YUAN(2780), REFUNDS_COURT_FEE);
    assert_parts(&v, 0, 2780, 2780, 0);
    assert_debt(&v, 2780, 0);
}

static void no_later_sheet_brings_a_refunded_fee_back(void **)
{
    struct invented v;
    open_ledger(&v, 0);
    refund(&v, FINAL + 1, YUAN(1000), REFUNDS_COURT_FEE);
    add_sheet(&v, FINAL + 10, YUAN(2780));
    assert_debt(&v, 1780, 0);
    add_sheet(&v, FINAL + 20, YUAN(1780));
    assert_debt(&v, 1780, 0);
    add_sheet(&v, FINAL + 30, YUAN(2280));
    assert_debt(&v, 2280, 0);
    assert_parts(&v, 0, 2280, 1000, 0);
}

static void a_refund_that_names_no_subject_is_doubted_while_it_lowers_a_balance(void **)
{
    struct invented v;
    open_ledger(&v, 0);
    refund(&v, FINAL + 1, YUAN(2780), REFUNDS_UNSTATED);
    add_sheet(&v, FINAL + 10, YUAN(2780));
    assert_int_equal(settle(&v.facts).account.unconfirmed_refund_on, FINAL + 1);
    v.balances[1].fee = 0;
    assert_int_equal(settle(&v.facts).account.unconfirmed_refund_on, 0);
    v.facts.balances.n = 1;
    v.refunds[0].subject = REFUNDS_OTHER_FEE;
    assert_int_equal(settle(&v.facts).account.unconfirmed_refund_on, 0);
    assert_debt(&v, 2780, 0);
    v.refunds[0] = (struct fee_refund){FINAL + 1, .subject = REFUNDS_COURT_FEE};
    assert_int_equal(settle(&v.facts).account.unconfirmed_refund_on, FINAL + 1);
}

static void an_outlay_outlasts_a_sheet_until_that_includes_it(void **)
{
    struct invented v;
    open_ledger(&v, 0);
    pay(&v, FEE_KIND_APPRAISAL, FINAL + 1, YUAN(8000));
    add_sheet(&v, FINAL + 10, YUAN(2780));
    assert_debt(&v, 2780, 8000);
    assert_false(fee_account_awaits_refund((struct fee_account[]){settle(&v.facts).account}));
    add_sheet(&v, FINAL + 20, YUAN(10780));
    assert_debt(&v, 10780, 0);
    assert_parts(&v, 0, 10780, 0, 0);
    refund(&v, FINAL + 21, YUAN(8000), REFUNDS_OUTLAY);
    add_sheet(&v, FINAL + 30, YUAN(10780));
    assert_debt(&v, 2780, 0);
    assert_parts(&v, 0, 2780, 8000, 0);
}

/* --- any facts at all ------------------------------------------------------------------------- */

static int64_t some_sum(void)
{
    return 1 + random_below(one_in(5) ? 200 : YUAN(4000));
}

static int64_t sum_or(int64_t otherwise)
{
    return one_in(2) ? otherwise : one_in(3) ? 0 : some_sum();
}

static int32_t day_or_none(void)
{
    return one_in(4) ? day_between(DECIDED - 20, LAST) : 0;
}

static void invent_decision(struct fee_decision *d)
{
    d->named =
        (struct named_fees){sum_or(FEE_UNSTATED), sum_or(FEE_UNSTATED), sum_or(FEE_UNSTATED)};
    d->to_bank = sum_or(0);
    d->outlays_to_bank = one_in(2) ? 0 : random_below(d->to_bank + 1);
    d->banks_share = sum_or(-1);
    d->is_settlement = one_in(4);
    d->is_lost = d->to_bank == 0 && one_in(4);
    d->is_summary_procedure = one_in(2);
}

static int64_t few_or_none(void)
{
    return one_in(2) ? 0 : random_below(LIST_MAX);
}

/* Few days are drawn, so that acts often share one. */
static int32_t day_of_act(void)
{
    return PAID + 25 * (int32_t)random_below(9);
}

static void invent_balances(struct invented *v)
{
    int64_t fee = some_sum();
    for (int64_t n = few_or_none(), day = DECIDED; n > 0; n--, day += 25) {
        add_sheet(v, (int32_t)day, fee = sum_or(fee));
        struct fee_balance *b = &v->balances[v->facts.balances.n - 1];
        b->costs = sum_or(0);
        b->is_from_sheet = !one_in(4);
        if (!b->is_from_sheet && v->facts.decision.day != 0) b->outlays = sum_or(0);
        b->is_zero = b->fee + b->costs + b->outlays == 0 && one_in(2);
    }
}

static void invent_facts(struct invented *v)
{
    struct fee_facts *f = &v->facts;
    open_case(v, one_in(2) ? FEES_DECIDED : (enum fee_stage)random_below(FEES_DECIDED));
    f->claimed = one_in(5) ? 0 : 1 + random_below(YUAN(300000));
    f->acceptance = sum_or(YUAN(2360));
    f->is_acceptance_unpriced = f->acceptance == 0 && one_in(2);
    f->is_halved = one_in(2);
    f->remanded_on = day_or_none();
    f->appeal_withdrawn_on = day_or_none();
    if (f->stage == FEES_DECIDED) invent_decision(&f->decision);
    f->enforced_on = one_in(2) ? 0 : day_between(FINAL, LAST);
    for (int64_t n = random_below(LIST_MAX); n > 0; n--)
        pay(v, FEE_KIND_APPEAL + (int)random_below(FEE_KINDS_N - FEE_KIND_APPEAL),
            day_between(PAID, LAST), some_sum());
    POOL_EACH(one, f->others)
        if (!fee_account_is_outlay(one->kind) && one_in(4)) one->excess = random_below(one->amount);
    struct dated_sums *const lists[] = {&f->overpayments, &f->closings, &f->moves, &f->repaid};
    for (size_t i = 0; i < COUNT_OF(lists); i++)
        for (int64_t n = few_or_none(); n > 0; n--)
            add(lists[i], day_of_act(), lists[i] == &f->closings ? 0 : some_sum());
    for (int64_t n = few_or_none(); n > 0; n--)
        refund(v, day_of_act(), one_in(5) ? 0 : some_sum(), (enum refund_subject)random_below(4));
    invent_balances(v);
}

#define SHUFFLE(list)                                                                              \
    for (size_t n = (list).n; n > 1; n--) {                                                        \
        const size_t              at = (size_t)random_below((int64_t)n);                           \
        const typeof(*(list).all) last = (list).all[n - 1];                                        \
        (list).all[n - 1] = (list).all[at];                                                        \
        (list).all[at] = last;                                                                     \
    }

static void check_any_order(struct fee_facts *f, struct settled first)
{
    SHUFFLE(f->others);
    SHUFFLE(f->overpayments);
    SHUFFLE(f->refunds);
    SHUFFLE(f->closings);
    SHUFFLE(f->moves);
    SHUFFLE(f->repaid);
    const struct settled     again = settle(f);
    const struct fee_account a = first.account, b = again.account;
    EXPECT(a.borne == b.borne && a.owed == b.owed && a.refunded == b.refunded && a.due == b.due);
    EXPECT(first.fee == again.fee && first.outlays == again.outlays);
}

/* An outlay after the decision leaves the court's side as it is. So does an earlier one, once the
 * part says what its outlays are. A sheet or a refund that names no subject may itself mean the
 * outlay, so those cases get it only after their last act. */
static void check_no_outlay_is_due(struct invented *v, struct fee_account before)
{
    const struct fee_decision *d = &v->facts.decision;
    bool                       may_be_meant = v->facts.balances.n > 0;
    POOL_EACH(one, v->facts.refunds) may_be_meant |= one->subject == REFUNDS_UNSTATED;
    const bool is_lump =
        d->to_bank > 0 && d->outlays_to_bank == 0 && d->named.acceptance == FEE_UNSTATED;
    const int32_t first = may_be_meant ? LAST + 1 : is_lump ? DECIDED + 1 : PAID;
    pay(v, FEE_KIND_ANNOUNCEMENT + (int)random_below(4), day_between(first, LAST + 1), some_sum());
    const struct fee_account after = settle(&v->facts).account;
    EXPECT(after.due == before.due && after.movable == before.movable);
    EXPECT(after.is_due_unknown == before.is_due_unknown && after.refunded == before.refunded);
}

static void the_parts_add_up_in_any_order_and_none_is_negative(void **)
{
    for (seed = 1; seed <= CASES; seed++) {
        struct invented v;
        random_state = seed;
        invent_facts(&v);
        const struct settled     s = settle(&v.facts);
        const struct fee_account a = s.account;
        int64_t                  entered = v.facts.acceptance, priced_refunds = 0;
        POOL_EACH(one, v.facts.others) entered += one->amount;
        POOL_EACH(one, v.facts.overpayments) entered += one->amount;
        POOL_EACH(one, v.facts.refunds) priced_refunds += one->amount;
        EXPECT(a.borne >= 0 && a.owed >= 0 && a.refunded >= priced_refunds && a.due >= 0);
        EXPECT(a.paid == a.borne + a.owed + a.refunded + a.due);
        EXPECT(a.paid >= entered);
        const bool has_balances = v.facts.balances.n > 0;
        EXPECT(a.paid == entered || v.facts.stage == FEES_DECIDED || priced_refunds > 0 ||
               has_balances);
        if (!has_balances && v.facts.stage != FEES_BY_BALANCE)
            EXPECT(a.owed == v.facts.decision.to_bank + s.debt_change);
        EXPECT(a.movable >= 0 && a.movable <= a.due && a.due_early >= 0 && a.due_early <= a.due);
        check_any_order(&v.facts, s);
        check_no_outlay_is_due(&v, a);
    }
}

/* --- a court that keeps its own books --------------------------------------------------------- */

/* The court holds what it has received and not refunded. In the end it keeps only the bank's share
 * and what the defendants owe the bank. All sums are whole tens of yuan. */
static void the_account_agrees_with_the_courts_books(void **)
{
    for (seed = 1; seed <= CASES; seed++) {
        struct invented v;
        random_state = seed;
        open_case(&v, FEES_DECIDED);
        const int64_t ten = YUAN(10), freeze = ten * random_below(300),
                      notice = ten * random_below(40);
        const int64_t charged = one_in(2) ? YUAN(2360) : YUAN(1180), held = YUAN(2360) + freeze;
        const int64_t own = one_in(2) ? 0 : ten * random_below((charged + freeze) / ten);
        const int64_t share = charged + freeze - own, direct = one_in(2) ? 0 : share;
        if (!one_in(4)) pay(&v, FEE_KIND_PRESERVATION, day_between(PAID, LAST), freeze);
        if (!one_in(4)) pay(&v, FEE_KIND_ANNOUNCEMENT, day_between(PAID, LAST), notice);
        v.facts.decision = (struct fee_decision){
            DECIDED, {charged, FEE_UNSTATED, freeze}, direct + notice, notice, .banks_share = own};
        const int64_t moved = one_in(2) ? 0 : ten * random_below((share - direct) / ten + 1);
        if (moved > 0) add(&v.facts.moves, FINAL, moved);
        int64_t refunded = 0;
        for (int64_t n = random_below(3); n > 0 && refunded < held - own; n--) {
            const int64_t amount = ten * (1 + random_below((held - own - refunded) / ten));
            refund(&v, day_between(FINAL + 1, LAST), amount, REFUNDS_COURT_FEE);
            refunded += amount;
        }
        const struct fee_account a = settle(&v.facts).account;
        const int64_t            to_recover = held - own - refunded;
        const int64_t from_defendants = to_recover < direct + moved ? to_recover : direct + moved;
        EXPECT(a.paid == held + notice && a.borne == own && a.refunded == refunded);
        EXPECT(a.owed == from_defendants + notice && a.due == to_recover - from_defendants);
    }
}

/* --- a ledger that books late, or never ------------------------------------------------------- */

/* The bank advances outlays and gets refunds. Each sheet has booked all of the outlays so far or
 * none of the new ones, and likewise the refunds, but never both in one month, since they would
 * cancel out. Whatever it has booked, the debt has exactly what the bank has not got back. */
static void a_ledgers_debt_has_what_has_not_come_back(void **)
{
    for (seed = 1; seed <= CASES; seed++) {
        struct invented v;
        random_state = seed;
        open_ledger(&v, 0);
        int64_t fee = YUAN(2780), outlays = 0, stated = fee, unbooked_refunds = 0,
                unbooked_outlays = 0;
        for (int32_t day = FINAL + 10; v.facts.balances.n < LIST_MAX; day += 10) {
            if (one_in(2)) {
                const int64_t amount = some_sum();
                pay(&v, FEE_KIND_APPRAISAL, day - 1, amount);
                outlays += amount;
                unbooked_outlays += amount;
            }
            if (one_in(2) && fee > 0) {
                const int64_t amount = 1 + random_below(fee);
                refund(&v, day - 2, amount, REFUNDS_COURT_FEE);
                fee -= amount;
                unbooked_refunds += amount;
            }
            int64_t *booked = one_in(2) ? &unbooked_refunds : &unbooked_outlays;
            if (one_in(2)) {
                stated += booked == &unbooked_refunds ? -*booked : *booked;
                *booked = 0;
            }
            add_sheet(&v, day, stated);
            const struct settled s = settle(&v.facts);
            EXPECT(s.fee + s.outlays == fee + outlays && s.outlays == unbooked_outlays);
            EXPECT(s.account.owed == fee + outlays && s.account.borne == 0 && s.account.due == 0);
        }
    }
}

static void each_kind_is_found_by_code_and_label(void **)
{
    static const char *const codes[] = {"", FEE_KINDS(FEE_KIND_CODE)};
    for (enum fee_kind kind = 0; kind < FEE_KINDS_N; kind++) {
        assert_int_equal(fee_kind_named(codes[kind]), kind);
        assert_int_equal(fee_kind_named(fee_kind_label(kind)), kind);
        assert_int_equal(fee_account_is_outlay(kind), kind >= FEE_KIND_ANNOUNCEMENT);
    }
    assert_int_equal(fee_kind_named("律师费"), FEE_KIND_UNSTATED);
    assert_int_equal(FEE_KIND_OTHER, 5); /* as caches hold it */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_kind_is_found_by_code_and_label),
        cmocka_unit_test(a_stored_part_covers_what_was_paid_by_its_day),
        cmocka_unit_test(a_decision_shows_fees_that_nobody_entered),
        cmocka_unit_test(an_omitted_fee_is_borne),
        cmocka_unit_test(an_appeal_fee_returns_after_a_remand_and_half_after_a_withdrawal),
        cmocka_unit_test(a_closed_refund_stays_closed_but_a_later_one_opens),
        cmocka_unit_test(a_rest_of_one_yuan_is_borne),
        cmocka_unit_test(a_rounded_fee_is_halved_as_it_was_charged),
        cmocka_unit_test(without_its_share_the_bank_bears_a_lost_suit_and_a_halved_settlement),
        cmocka_unit_test(what_exceeds_any_notice_is_due_at_once),
        cmocka_unit_test(an_outlay_of_the_enforcement_is_owed_and_its_return_settles_only_itself),
        cmocka_unit_test(an_appraisal_is_of_the_enforcement_only_after_the_decision),
        cmocka_unit_test(a_refund_takes_what_was_paid_beyond_a_balance_and_then_lowers_it),
        cmocka_unit_test(no_later_sheet_brings_a_refunded_fee_back),
        cmocka_unit_test(a_refund_that_names_no_subject_is_doubted_while_it_lowers_a_balance),
        cmocka_unit_test(an_outlay_outlasts_a_sheet_until_that_includes_it),
        cmocka_unit_test(a_ledgers_debt_has_what_has_not_come_back),
        cmocka_unit_test(the_parts_add_up_in_any_order_and_none_is_negative),
        cmocka_unit_test(the_account_agrees_with_the_courts_books),
    };
    RUN_TESTS(tests);
}
