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
    struct fee_payment others[LIST_MAX];
    struct dated_sum   sums[5][LIST_MAX];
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
                                     .refunds.all = v->sums[1],
                                     .closings.all = v->sums[2],
                                     .moves.all = v->sums[3],
                                     .repaid.all = v->sums[4]}};
    if (stage == FEES_DECIDED)
        v->facts.decision = (struct fee_decision){DECIDED, .named = NO_NAMED_FEES};
}

static void pay(struct invented *v, enum fee_kind kind, int32_t day, int64_t amount)
{
    v->others[v->facts.others.n++] = (struct fee_payment){kind, day, amount};
}

static void add(struct dated_sums *list, int32_t day, int64_t amount)
{
    list->all[list->n++] = (struct dated_sum){day, amount};
}

struct settled {
    struct fee_account account;
    int64_t            debt_change;
};

static struct settled settle(const struct fee_facts *f)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct dated_sums                   changes = {0};
    struct settled                      s = {.account = fee_account_settle(f, &pool, &changes)};
    POOL_EACH(one, changes) {
        EXPECT(one == changes.all || one[-1].day <= one->day);
        s.debt_change += one->amount;
    }
    return s;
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
    add(&v.facts.refunds, FINAL, YUAN(1180));
    assert_parts(&v, 0, 2215, 1180, 0);
    add(&v.facts.refunds, FINAL + 1, YUAN(1035));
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
    add(&v.facts.refunds, PAID + 5, 0);
    add(&v.facts.closings, PAID + 5, 0);
    assert_parts(&v, 260, 0, 100, 3395);
    add(&v.facts.refunds, FINAL + 5, YUAN(2360));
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

/* Few days are drawn, so that acts often share one. */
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
    for (int64_t n = random_below(LIST_MAX); n > 0; n--)
        pay(v, FEE_KIND_APPEAL + (int)random_below(4), day_between(PAID, LAST), some_sum());
    struct dated_sums *const lists[] = {&f->overpayments, &f->refunds, &f->closings, &f->moves,
                                        &f->repaid};
    for (size_t i = 0; i < COUNT_OF(lists); i++)
        for (int64_t n = one_in(2) ? 0 : random_below(LIST_MAX); n > 0; n--) {
            const bool is_unpriced =
                lists[i] == &f->closings || (lists[i] == &f->refunds && one_in(5));
            add(lists[i], PAID + 25 * (int32_t)random_below(8), is_unpriced ? 0 : some_sum());
        }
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
    EXPECT(first.debt_change == again.debt_change);
}

/* A further outlay leaves the court's side as it is, once the part says what its outlays are. */
static void check_no_outlay_is_due(struct invented *v, struct fee_account before)
{
    const struct fee_decision *d = &v->facts.decision;
    if (d->to_bank > 0 && d->outlays_to_bank == 0 && d->named.acceptance == FEE_UNSTATED) return;
    pay(v, one_in(2) ? FEE_KIND_ANNOUNCEMENT : FEE_KIND_OTHER, PAID, some_sum());
    const struct fee_account after = settle(&v->facts).account;
    EXPECT(after.due == before.due && after.refunded == before.refunded);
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
        EXPECT(a.paid == entered || v.facts.stage == FEES_DECIDED || priced_refunds > 0);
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
            add(&v.facts.refunds, day_between(FINAL + 1, LAST), amount);
            refunded += amount;
        }
        const struct fee_account a = settle(&v.facts).account;
        const int64_t            to_recover = held - own - refunded;
        const int64_t from_defendants = to_recover < direct + moved ? to_recover : direct + moved;
        EXPECT(a.paid == held + notice && a.borne == own && a.refunded == refunded);
        EXPECT(a.owed == from_defendants + notice && a.due == to_recover - from_defendants);
    }
}

static void each_kind_is_found_by_code_and_label(void **)
{
    static const char *const codes[] = {"", FEE_KINDS(FEE_KIND_CODE)};
    for (enum fee_kind kind = 0; kind < FEE_KINDS_N; kind++) {
        assert_int_equal(fee_kind_named(codes[kind]), kind);
        assert_int_equal(fee_kind_named(fee_kind_label(kind)), kind);
        assert_int_equal(fee_account_is_outlay(kind),
                         kind == FEE_KIND_ANNOUNCEMENT || kind == FEE_KIND_OTHER);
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
        cmocka_unit_test(the_parts_add_up_in_any_order_and_none_is_negative),
        cmocka_unit_test(the_account_agrees_with_the_courts_books),
    };
    RUN_TESTS(tests);
}
