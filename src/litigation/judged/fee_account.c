#include "litigation/judged/fee_account.h"

#include <inttypes.h>
#include <string.h>

#include "litigation/court_fee.h"

static const struct {
    const char *code, *label;
    bool        is_outlay;
} fee_kinds[FEE_KINDS_N] = {{"", "", false},
#define FEE_KIND_ROW(constant, code, label, is_outlay) {code, label, is_outlay},
                            FEE_KINDS(FEE_KIND_ROW)
#undef FEE_KIND_ROW
};

enum fee_kind fee_kind_named(const char *name)
{
    for (enum fee_kind kind = 0; kind < FEE_KINDS_N; kind++)
        if (strcmp(name, fee_kinds[kind].code) == 0 || strcmp(name, fee_kinds[kind].label) == 0)
            return kind;
    return FEE_KIND_UNSTATED;
}

const char *fee_kind_label(enum fee_kind kind)
{
    return kind < FEE_KINDS_N ? fee_kinds[kind].label : "";
}

bool fee_account_is_outlay(enum fee_kind kind)
{
    return kind >= FEE_KINDS_N || fee_kinds[kind].is_outlay;
}

#define EVER INT32_MAX

static int64_t lesser_of(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

static int64_t greater_of(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

/* Takes as much of *wanted as *stock has off both, and returns that. */
static int64_t take_from_stock(int64_t *wanted, int64_t *stock)
{
    const int64_t taken = lesser_of(*wanted, *stock);
    *wanted -= taken;
    *stock -= taken;
    return taken;
}

static int64_t sum_by(struct dated_sums list, int32_t day)
{
    int64_t sum = 0;
    POOL_EACH(one, list)
        if (one->day <= day) sum += one->amount;
    return sum;
}

static int64_t sum_on(struct dated_sums list, int32_t day)
{
    return sum_by(list, day) - sum_by(list, day - 1);
}

static bool has_day(struct dated_sums list, int32_t day)
{
    POOL_EACH(one, list)
        if (one->day == day) return true;
    return false;
}

int64_t fee_account_paid_by(struct fee_payments list, enum fee_kind kind, int32_t day)
{
    int64_t sum = 0;
    POOL_EACH(one, list)
        if (one->kind == kind && one->day <= day) sum += one->amount - one->excess;
    return sum;
}

int64_t fee_account_outlays_by(struct fee_payments list, int32_t day)
{
    int64_t sum = 0;
    POOL_EACH(one, list)
        if (fee_account_is_outlay(one->kind) && one->day <= day) sum += one->amount;
    return sum;
}

/* LAW 诉讼费用交纳办法#13 #14 #17 */
int64_t fee_account_lawful_maximum(enum fee_kind kind, int64_t claimed)
{
    if (kind == FEE_KIND_PRESERVATION) return COURT_FEE_PRESERVATION_MAX_FEN;
    if (kind == FEE_KIND_UNSTATED || fee_account_is_outlay(kind) || claimed <= 0) return 0;
    return (int64_t)court_fee_for_claim_amount(claimed).full_fee;
}

/* --- outlays of the trial and of the enforcement ---------------------------------------------- */

static bool has_decision(const struct fee_facts *f)
{
    return f->stage == FEES_DECIDED || f->stage == FEES_BY_BALANCE || f->decision.is_settlement;
}

/* The applicant advances these, and the debtors bear them without any further order. A 公告费 from
 * before the application may still be for the judgment's service.
 * LAW 人民法院确定财产处置参考价若干问题的规定#33 网络司法拍卖规定#7 */
static bool is_enforcement_outlay(const struct fee_facts *f, const struct fee_payment *p)
{
    if (!has_decision(f) || !fee_account_is_outlay(p->kind) || p->day <= f->decision.day)
        return false;
    return p->kind == FEE_KIND_APPRAISAL || p->kind == FEE_KIND_AUCTION ||
           (f->enforced_on != 0 && p->day >= f->enforced_on);
}

static int64_t trial_outlays_by(const struct fee_facts *f, int32_t day)
{
    int64_t sum = 0;
    POOL_EACH(one, f->others)
        if (fee_account_is_outlay(one->kind) && !is_enforcement_outlay(f, one) && one->day <= day)
            sum += one->amount;
    return sum;
}

/* Returns how much of one sum for all fees is of the outlays that were paid before: all if they are
 * enough, and otherwise as much as the court fees cannot explain. */
static int64_t outlays_within(int64_t sum, int64_t outlays, int64_t court_fees)
{
    return sum <= outlays ? sum : lesser_of(outlays, greater_of(0, sum - court_fees));
}

/* --- what the court must refund --------------------------------------------------------------- */

struct ledger {
    const struct fee_facts  *facts;
    struct memory_pool      *pool;
    struct fee_debt_changes *changes;
    struct fee_account       account;
    int64_t                  due_at_end;
    int64_t                  settled; /* of all that became due: refunded, moved or given up */
    int64_t                  settled_early; /* of that, what did not wait for the suit's end */
    int64_t                  court_fee_owed, trial_outlays_owed;
    int64_t share_to_court; /* the most that the defendants must pay to the court */
    /* A refund beyond what is due may be of these two before it concerns the defendants. */
    int64_t unclaimed;   /* given up, or due without a known sum */
    int64_t maybe_paid;  /* the rest of a full 受理费 that nobody has entered */
    bool    awaits_rest; /* The last refund was said to be only a part. */
    bool    is_closed;   /* The bank has ceased to expect a refund since the end. */

    /* Of the enforcement's outlays that are not refunded: those that the debt has beside the judged
     * sums, those of them that no money for costs has paid, and those that a balance includes. */
    int64_t outlays_beside, outlays_unpaid, outlays_in_fee, outlays_in_costs;

    struct fee_balance last; /* the last balance as it was stated, or else the decision's sums */
    /* `fee_joined` is the most that a balance has shown of the trial's fees. A balance's fee lacks
     * `fee_omitted` of those, or if that is negative has outlays beyond them. */
    int64_t            fee_joined, fee_omitted;
    int64_t refunds_unbooked; /* They have lowered the debt, but the last balance still has them. */
};

/* A court that has rounded the fee to the yuan halves what it has charged. */
static int64_t half_of_acceptance(const struct fee_facts *f)
{
    if (f->claimed <= 0) return 0;
    const struct court_fee fee = court_fee_for_claim_amount(f->claimed);
    const bool is_rounded = f->acceptance % FEE_ROUNDING_FEN == 0 &&
                            imaxabs(f->acceptance - (int64_t)fee.full_fee) < FEE_ROUNDING_FEN;
    return is_rounded ? f->acceptance / 2 : (int64_t)fee.halved_fee;
}

/* LAW 诉讼费用交纳办法#27 */
static int64_t appeal_fee_before_remand(const struct fee_facts *f)
{
    return f->remanded_on == 0 ? 0
                               : fee_account_paid_by(f->others, FEE_KIND_APPEAL, f->remanded_on);
}

/* Returns the fee of the appeal that the bank has withdrawn since any remand. */
static int64_t withdrawn_appeal_fee(const struct fee_facts *f)
{
    if (f->appeal_withdrawn_on <= f->remanded_on) return 0;
    return fee_account_paid_by(f->others, FEE_KIND_APPEAL, EVER) - appeal_fee_before_remand(f);
}

static int64_t overpaid_by(const struct fee_facts *f, int32_t day)
{
    int64_t sum = sum_by(f->overpayments, day);
    POOL_EACH(one, f->others)
        if (one->day <= day) sum += one->excess;
    return sum;
}

/* A withdrawn appeal costs half its fee. LAW 诉讼费用交纳办法#15 */
static int64_t due_early_by(const struct fee_facts *f, int32_t day)
{
    return overpaid_by(f, day) + (f->remanded_on <= day ? appeal_fee_before_remand(f) : 0) +
           (f->appeal_withdrawn_on <= day ? withdrawn_appeal_fee(f) / 2 : 0);
}

static bool has_ended_by(const struct fee_facts *f, int32_t day)
{
    return day == EVER || (f->ended_on != 0 && f->ended_on <= day);
}

static int64_t open_by(const struct ledger *l, int32_t day)
{
    const int64_t at_end = has_ended_by(l->facts, day) ? l->due_at_end : 0;
    return greater_of(0, due_early_by(l->facts, day) + at_end - l->settled);
}

static void estimate_refund(struct ledger *l)
{
    const struct fee_facts *f = l->facts;
    const bool              lacks_claim = f->is_halved && f->claimed <= 0 && f->acceptance > 0;
    const int64_t kept = greater_of(f->is_halved ? half_of_acceptance(f) : 0, f->kept_at_least);
    l->account.is_due_unknown = f->is_acceptance_unpriced || lacks_claim;
    if (!l->account.is_due_unknown) l->due_at_end = greater_of(0, f->acceptance - kept);
}

/* Returns what the decision covers of one kind, of which `entered` is paid and `in_time` was paid
 * by its day. A fee that it omits is the bank's. LAW 诉讼费用交纳办法#38 */
static int64_t cover_court_fee(struct ledger *l, int64_t named, int64_t entered, int64_t in_time)
{
    if (named == 0) return 0;
    l->account.unentered += greater_of(0, named - entered);
    return greater_of(named, in_time);
}

static int64_t cover_further_court_fees(struct ledger *l)
{
    const struct fee_facts    *f = l->facts;
    const struct fee_decision *d = &f->decision;
    const int64_t              apart = appeal_fee_before_remand(f) + withdrawn_appeal_fee(f);
    return cover_court_fee(l, d->named.preservation,
                           fee_account_paid_by(f->others, FEE_KIND_PRESERVATION, EVER),
                           fee_account_paid_by(f->others, FEE_KIND_PRESERVATION, d->day)) +
           cover_court_fee(
               l, d->named.appeal, fee_account_paid_by(f->others, FEE_KIND_APPEAL, EVER) - apart,
               greater_of(0, fee_account_paid_by(f->others, FEE_KIND_APPEAL, d->day) - apart));
}

/* A part that names no fees has one sum for the bank. Nothing that is paid later changes its
 * meaning. */
static int64_t outlays_awarded(const struct fee_facts *f, int64_t covered)
{
    const struct fee_decision *d = &f->decision;
    if (d->outlays_to_bank > 0 || d->named.acceptance != FEE_UNSTATED)
        return lesser_of(d->outlays_to_bank, d->to_bank);
    return outlays_within(d->to_bank, trial_outlays_by(f, d->day),
                          greater_of(0, covered - greater_of(0, d->banks_share)));
}

/* Returns the bank's share of the covered court fees. Where the part does not state it, the bank
 * bears a lost suit's fees, and what the defendants do not pay it of a settlement's halved fee.
 * LAW 诉讼费用交纳办法#15 #16 #29 */
static int64_t find_banks_share(struct ledger *l, int64_t covered)
{
    const struct fee_facts    *f = l->facts;
    const struct fee_decision *d = &f->decision;
    const int64_t              half = half_of_acceptance(f);
    if (d->banks_share >= 0) return d->banks_share;
    if (d->is_lost) {
        const bool has_spare_half = d->is_summary_procedure && half > 0 && f->acceptance > half;
        l->account.is_due_unknown |= !has_spare_half && covered > 0;
        return has_spare_half ? covered - (f->acceptance - half) : covered;
    }
    if (!d->is_settlement) return 0;
    l->account.is_due_unknown |= half == 0 && f->acceptance > 0;
    return greater_of(0, lesser_of(half, f->acceptance) - l->court_fee_owed);
}

/* The court refunds the fees that the decision covers, unless the bank bears them or the defendants
 * must pay them to the bank. LAW 最高人民法院关于适用民事诉讼法的解释#207 */
static void follow_decision(struct ledger *l)
{
    const struct fee_facts    *f = l->facts;
    const struct fee_decision *d = &f->decision;
    struct fee_account        *a = &l->account;
    const int64_t              further = cover_further_court_fees(l);
    int64_t                    acceptance = greater_of(f->acceptance, d->named.acceptance);
    const int64_t              outlays = outlays_awarded(f, acceptance + further);
    a->owed = d->to_bank;
    l->last = (struct fee_balance){.fee = d->to_bank, .costs = d->costs};
    l->trial_outlays_owed = outlays;
    l->court_fee_owed = d->to_bank - outlays;
    acceptance = greater_of(acceptance, l->court_fee_owed - further);
    a->unentered += acceptance - f->acceptance;
    a->court_fees += a->unentered;
    a->unentered += greater_of(0, outlays - trial_outlays_by(f, EVER));
    a->is_due_unknown = f->is_acceptance_unpriced && d->named.acceptance == FEE_UNSTATED;
    if (f->acceptance == 0)
        l->maybe_paid = greater_of(
            0, fee_account_lawful_maximum(FEE_KIND_FIRST_INSTANCE, f->claimed) - acceptance);

    const int64_t not_owed = acceptance + further - l->court_fee_owed;
    const int64_t banks_share = find_banks_share(l, acceptance + further);
    if (a->is_due_unknown) l->unclaimed = not_owed;
    else l->due_at_end = greater_of(0, not_owed - banks_share);
    const int64_t spare =
        d->named.acceptance == FEE_UNSTATED ? 0 : acceptance - d->named.acceptance;
    l->share_to_court = d->is_lost ? 0 : greater_of(0, l->due_at_end - spare);
}

/* --- refunds, and the bank's own acts --------------------------------------------------------- */

static void add_change(const struct ledger *l, struct dated_sums *changes, int32_t day,
                       int64_t amount)
{
    const struct dated_sum change = {day, amount};
    if (amount != 0) POOL_APPEND(l->pool, *changes, &change);
}

static void change_fee(const struct ledger *l, int32_t day, int64_t amount)
{
    add_change(l, &l->changes->fee, (int32_t)greater_of(day, l->facts->decision.day), amount);
}

/* Without orders, the debt begins only with its first balance, which has the earlier outlays. */
static void change_outlays(struct ledger *l, int32_t day, int64_t amount)
{
    l->outlays_beside += amount;
    l->outlays_unpaid = greater_of(0, l->outlays_unpaid + amount);
    if (l->facts->stage == FEES_DECIDED || l->last.day != 0)
        add_change(l, &l->changes->outlays, day, amount);
}

/* A ledger often goes on showing a fee that has come back. */
static void lower_fee(struct ledger *l, int32_t day, int64_t amount)
{
    change_fee(l, day, -amount);
    if (l->facts->stage != FEES_DECIDED)
        l->refunds_unbooked = lesser_of(l->refunds_unbooked + amount, l->last.fee);
}

static void book_advanced_outlays(struct ledger *l, int32_t day)
{
    POOL_EACH(one, l->facts->others) {
        if (one->day != day || !is_enforcement_outlay(l->facts, one)) continue;
        l->account.advanced += one->amount;
        l->account.advanced_kinds |= 1U << lesser_of(one->kind, FEE_KINDS_N);
        l->account.owed += one->amount;
        change_outlays(l, day, one->amount);
    }
}

/* A returned outlay settles only itself, wherever the debt has it. */
static void book_returned_outlay(struct ledger *l, int32_t day, int64_t amount)
{
    struct fee_account *a = &l->account;
    int64_t             own = lesser_of(amount, a->advanced - a->returned);
    const int64_t       beside = lesser_of(own, l->outlays_beside);
    a->refunded += amount;
    a->returned += own;
    a->owed -= own;
    own -= beside;
    change_outlays(l, day, -beside);
    lower_fee(l, day, take_from_stock(&own, &l->outlays_in_fee));
    change_fee(l, day, -take_from_stock(&own, &l->outlays_in_costs));
}

static void settle_due_refund(struct ledger *l, int32_t day, int64_t amount)
{
    l->settled += amount;
    l->settled_early = lesser_of(l->settled_early + amount, due_early_by(l->facts, day));
}

/* An earlier release left a balance's debt as it was, so such a refund may not be meant for it. */
static void doubt_refund(struct ledger *l, int32_t day)
{
    if (l->facts->stage != FEES_DECIDED && l->account.unconfirmed_refund_on == 0)
        l->account.unconfirmed_refund_on = day;
}

static void book_court_refund(struct ledger *l, struct fee_refund refund)
{
    struct fee_account *a = &l->account;
    const bool          is_unstated = refund.subject == REFUNDS_UNSTATED;
    int64_t             rest = refund.amount, open = open_by(l, EVER);
    settle_due_refund(l, refund.day, take_from_stock(&rest, &open));
    (void)take_from_stock(&rest, &l->unclaimed);
    a->unentered += take_from_stock(&rest, &l->maybe_paid);
    const int64_t of_outlays =
        is_unstated && rest != l->court_fee_owed ? lesser_of(rest, a->advanced - a->returned) : 0;
    book_returned_outlay(l, refund.day, of_outlays);
    a->refunded += refund.amount - of_outlays;
    rest -= of_outlays;
    if (refund.subject == REFUNDS_OTHER_FEE) return;
    const int64_t lowered = take_from_stock(&rest, &l->court_fee_owed);
    a->owed -= lowered;
    a->moved = lesser_of(a->moved, l->court_fee_owed);
    lower_fee(l, refund.day, lowered);
    if (lowered > 0 && is_unstated) doubt_refund(l, refund.day);
}

/* A refund that names no subject is of an outlay if it has just that sum. */
static bool returns_outlay(const struct ledger *l, struct fee_refund refund)
{
    const int64_t left = l->account.advanced - l->account.returned;
    if (refund.subject != REFUNDS_UNSTATED) return refund.subject == REFUNDS_OUTLAY;
    if (refund.amount > left || refund.amount == open_by(l, EVER)) return false;
    POOL_EACH(one, l->facts->others)
        if (one->amount == refund.amount && one->day <= refund.day &&
            is_enforcement_outlay(l->facts, one))
            return true;
    return refund.amount == left;
}

/* Such a refund is taken to be all that was due by its day. */
static void book_unpriced_refund(struct ledger *l, struct fee_refund refund)
{
    const int64_t open = open_by(l, refund.day);
    const int64_t beyond = l->facts->stage == FEES_DECIDED ? l->maybe_paid : l->unclaimed;
    const bool    is_doubtful = open_by(l, EVER) == 0 && beyond <= FEE_ROUNDING_FEN &&
                                l->court_fee_owed > 0 && refund.day >= l->facts->decision.day &&
                                refund.subject != REFUNDS_OTHER_FEE;
    l->account.has_doubtful_refund |= is_doubtful;
    if (is_doubtful) doubt_refund(l, refund.day);
    l->account.refunded += open;
    settle_due_refund(l, refund.day, open);
}

/* One day's refunds of one subject count as one, so their order does not matter. Returns whether
 * the court has refunded a known sum of its fees. */
static bool book_refunds(struct ledger *l, int32_t day)
{
    bool has_sum = false;
    for (enum refund_subject subject = 0; subject <= REFUNDS_OTHER_FEE; subject++) {
        struct fee_refund all = {day, .subject = subject};
        bool              has_unpriced = false;
        POOL_EACH(one, l->facts->refunds) {
            if (one->day != day || one->subject != subject) continue;
            all.amount += one->amount;
            has_unpriced |= one->amount == 0 && subject != REFUNDS_OUTLAY;
        }
        if (all.amount > 0 && returns_outlay(l, all)) book_returned_outlay(l, day, all.amount);
        else if (all.amount > 0) {
            book_court_refund(l, all);
            has_sum = true;
        }
        if (has_unpriced) book_unpriced_refund(l, all);
    }
    return has_sum;
}

/* Returns what joins the debt. A move rests on the decision that was in force on its day. */
static int64_t book_move(struct ledger *l, int32_t day)
{
    if (l->facts->stage != FEES_DECIDED || day < l->facts->decision.day) return 0;
    int64_t       asked = lesser_of(sum_on(l->facts->moves, day), open_by(l, EVER));
    const int64_t moved = take_from_stock(&asked, &l->share_to_court);
    l->settled += moved;
    l->court_fee_owed += moved;
    l->account.owed += moved;
    l->account.moved += moved;
    return moved;
}

/* It closes only what had become due by its day. */
static void book_closing(struct ledger *l, int32_t day)
{
    const int64_t open = open_by(l, day);
    settle_due_refund(l, day, open);
    l->unclaimed += open;
    if (!has_ended_by(l->facts, day)) return;
    l->account.is_due_unknown = false;
    l->is_closed = true;
}

/* --- balances --------------------------------------------------------------------------------- */

/* Without orders, a balance's fee is what the defendants owe. Only what was paid beyond it can be
 * due from the court, but a court that halves its fee may refund some of it all the same. */
static void join_fee_of_balance(struct ledger *l, const struct fee_balance *b)
{
    struct fee_account *a = &l->account;
    const int64_t       rise = greater_of(0, b->fee + l->fee_omitted - l->fee_joined);
    int64_t             expected = greater_of(0, l->due_at_end - (l->settled - l->settled_early));
    const int64_t       outlays = outlays_within(
        rise, trial_outlays_by(l->facts, b->day) - l->trial_outlays_owed, l->unclaimed + expected);
    int64_t court_fee = rise - outlays;
    l->fee_joined += rise;
    l->trial_outlays_owed += outlays;
    l->court_fee_owed += court_fee;
    a->owed += rise;
    (void)take_from_stock(&court_fee, &l->unclaimed);
    const int64_t of_expected = take_from_stock(&court_fee, &expected);
    l->due_at_end -= of_expected;
    a->is_due_unknown |= of_expected > FEE_ROUNDING_FEN;
    a->court_fees += court_fee;
}

/* A fall of the ledger's fee books the refunds that it still had. Staff know of them all. */
static void take_refunds_off_balance(struct ledger *l, const struct fee_balance *b)
{
    int64_t fall = b->is_from_sheet ? greater_of(0, l->last.fee - b->fee) : l->refunds_unbooked;
    l->fee_omitted += take_from_stock(&fall, &l->refunds_unbooked);
    if (!b->is_from_sheet || b->fee == 0 || (b->fee < l->last.fee && l->refunds_unbooked == 0))
        l->account.unconfirmed_refund_on = 0;
}

/* Staff state the outlays that are left. A ledger has them among its other costs, if at all, so as
 * many as those have risen by are not claimed twice. Its first balance has no rise to show, and
 * includes them if it is large enough. */
static void take_outlays_into_balance(struct ledger *l, const struct fee_balance *b)
{
    const int64_t unpaid = l->outlays_unpaid, fee_rise = greater_of(0, b->fee - l->last.fee);
    int64_t       rise = fee_rise + greater_of(0, b->costs - l->last.costs);
    if (l->last.day == 0 && rise < unpaid) rise = 0;
    const int64_t left =
        b->is_from_sheet && !b->is_zero ? greater_of(0, unpaid - rise) : b->outlays;
    const int64_t included = lesser_of(rise, greater_of(0, unpaid - left));
    const int64_t in_fee = lesser_of(included, fee_rise);
    l->outlays_in_fee += in_fee;
    l->outlays_in_costs += included - in_fee;
    l->fee_omitted -= in_fee;
    /* Staff may know of an outlay that nobody has entered. */
    const int64_t unentered = greater_of(0, l->outlays_beside + left - unpaid -
                                                (l->account.advanced - l->account.returned));
    l->account.advanced += unentered;
    l->account.owed += unentered;
    l->account.unentered += unentered;
    l->outlays_beside += left - unpaid;
    l->outlays_unpaid = left;
}

static void book_balance(struct ledger *l, const struct fee_balance *b)
{
    struct fee_balance counted = *b;
    take_refunds_off_balance(l, b);
    take_outlays_into_balance(l, b);
    if (l->facts->stage != FEES_DECIDED) join_fee_of_balance(l, b);
    l->last = *b;
    counted.fee -= l->refunds_unbooked;
    counted.outlays = l->outlays_unpaid;
    POOL_APPEND(l->pool, l->changes->balances, &counted);
}

/* --- all acts, day by day --------------------------------------------------------------------- */

#define FIND_NEXT_DAY(list, after, next)                                                           \
    POOL_EACH(act, list)                                                                           \
        if (act->day > (after) && act->day < (next)) (next) = act->day

static int32_t next_day_of_act(const struct fee_facts *f, int32_t after)
{
    int32_t next = EVER;
    FIND_NEXT_DAY(f->others, after, next);
    FIND_NEXT_DAY(f->refunds, after, next);
    FIND_NEXT_DAY(f->repaid, after, next);
    FIND_NEXT_DAY(f->moves, after, next);
    FIND_NEXT_DAY(f->closings, after, next);
    FIND_NEXT_DAY(f->balances, after, next);
    return next;
}

/* A balance has all that happened on its day. */
static void book_acts(struct ledger *l)
{
    const struct fee_facts *f = l->facts;
    for (int32_t day = next_day_of_act(f, 0); day != EVER; day = next_day_of_act(f, day)) {
        book_advanced_outlays(l, day);
        l->awaits_rest |= book_refunds(l, day);
        l->outlays_unpaid = greater_of(0, l->outlays_unpaid - sum_on(f->repaid, day));
        change_fee(l, day, book_move(l, day));
        if (has_day(f->closings, day)) book_closing(l, day);
        if (has_day(f->closings, day) || has_day(f->moves, day)) l->awaits_rest = false;
        POOL_EACH(b, f->balances)
            if (b->day == day) book_balance(l, b);
    }
}

/* What the defendants pay of their own accord joins the debt as it is paid. */
static void book_repaid_fees(struct ledger *l)
{
    const struct fee_facts *f = l->facts;
    for (int32_t day = next_day_of_act(f, 0); day != EVER; day = next_day_of_act(f, day)) {
        int64_t       amount = sum_on(f->repaid, day);
        const int64_t repaid = take_from_stock(&amount, &l->account.borne);
        l->account.owed += repaid;
        change_fee(l, day, repaid);
    }
}

/* --- the four parts --------------------------------------------------------------------------- */

static void set_early_due(struct ledger *l)
{
    const struct fee_facts *f = l->facts;
    struct fee_account     *a = &l->account;
    const int32_t           appeal_day = withdrawn_appeal_fee(f) > 0       ? f->appeal_withdrawn_on
                                         : appeal_fee_before_remand(f) > 0 ? f->remanded_on
                                                                           : 0;
    a->due_early = lesser_of(a->due, due_early_by(f, EVER) - l->settled_early);
    POOL_EACH(one, f->overpayments)
        a->due_early_since = (int32_t)greater_of(a->due_early_since, one->day);
    POOL_EACH(one, f->others)
        if (one->excess > 0) a->due_early_since = (int32_t)greater_of(a->due_early_since, one->day);
    a->is_appeal_fee_latest = appeal_day > a->due_early_since;
    a->due_early_since = (int32_t)greater_of(a->due_early_since, appeal_day);
}

static void set_due(struct ledger *l)
{
    struct fee_account *a = &l->account;
    const int64_t       open = open_by(l, EVER);
    /* Staff expect more although the estimate has arrived. */
    a->is_due_unknown |= l->awaits_rest && open == 0;
    /* Only the judgment tells who bears what the bank has paid beyond a balance's fee. */
    if (l->facts->stage == FEES_BY_BALANCE && !l->is_closed)
        a->is_due_unknown |= l->unclaimed > FEE_ROUNDING_FEN || l->facts->is_acceptance_unpriced;
    a->due = open > FEE_ROUNDING_FEN ? open : 0;
    a->movable = lesser_of(a->due, l->share_to_court);
    set_early_due(l);
}

static int64_t sum_entered_fees(const struct fee_facts *f)
{
    int64_t sum = f->acceptance + sum_by(f->overpayments, EVER);
    POOL_EACH(one, f->others) sum += one->amount;
    return sum;
}

struct fee_account fee_account_settle(const struct fee_facts *f, struct memory_pool *pool,
                                      struct fee_debt_changes *changes)
{
    struct ledger       l = {.facts = f, .pool = pool, .changes = changes};
    struct fee_account *a = &l.account;
    const int64_t       entered = sum_entered_fees(f);
    a->court_fees = entered - fee_account_outlays_by(f->others, EVER);
    if (f->stage == FEES_ESTIMATED) estimate_refund(&l);
    if (f->stage == FEES_DECIDED) follow_decision(&l);
    else l.unclaimed = a->court_fees - open_by(&l, EVER);
    book_acts(&l);
    set_due(&l);
    /* No court has refunded the trial's outlays, so a refund beyond the court fees shows a further
     * one. */
    const int64_t outlays_borne = greater_of(0, trial_outlays_by(f, EVER) - l.trial_outlays_owed);
    a->paid = greater_of(entered + a->unentered, a->owed + a->refunded + a->due + outlays_borne);
    a->unentered = a->paid - entered;
    a->borne = a->paid - a->owed - a->refunded - a->due;
    /* Money for the fees pays those of a decision or a balance, if there is one. */
    if (!has_decision(f) && l.fee_joined == 0) book_repaid_fees(&l);
    return *a;
}
