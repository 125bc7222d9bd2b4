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

static bool has_no_amount_on(struct dated_sums list, int32_t day)
{
    POOL_EACH(one, list)
        if (one->day == day && one->amount == 0) return true;
    return false;
}

int64_t fee_account_paid_by(struct fee_payments list, enum fee_kind kind, int32_t day)
{
    int64_t sum = 0;
    POOL_EACH(one, list)
        if (one->kind == kind && one->day <= day) sum += one->amount;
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

/* --- what the court must refund --------------------------------------------------------------- */

struct ledger {
    const struct fee_facts *facts;
    struct fee_account      account;
    int64_t                 due_at_end;
    int64_t                 settled;       /* of all that became due: refunded, moved or given up */
    int64_t                 settled_early; /* of that, what did not wait for the suit's end */
    int64_t                 court_fee_owed;
    int64_t                 share_to_court; /* the most that the defendants must pay to the court */
    /* A refund beyond what is due may be of these two before it concerns the defendants. */
    int64_t                 unclaimed;   /* given up, or due without a known sum */
    int64_t                 maybe_paid;  /* the rest of a full 受理费 that nobody has entered */
    bool                    awaits_rest; /* The last refund was said to be only a part. */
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

/* A withdrawn appeal costs half its fee. LAW 诉讼费用交纳办法#15 */
static int64_t due_early_by(const struct fee_facts *f, int32_t day)
{
    return sum_by(f->overpayments, day) +
           (f->remanded_on <= day ? appeal_fee_before_remand(f) : 0) +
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

/* A part that names no fees has one sum for the bank. That is an outlay if one of its size was
 * paid, and otherwise as far as the court fees cannot explain it. */
static int64_t find_outlays_to_bank(const struct fee_facts *f, int64_t covered)
{
    const struct fee_decision *d = &f->decision;
    const int64_t              outlays = fee_account_outlays_by(f->others, EVER);
    if (d->outlays_to_bank > 0 || d->named.acceptance != FEE_UNSTATED)
        return lesser_of(d->outlays_to_bank, d->to_bank);
    if (d->to_bank <= outlays) return d->to_bank;
    const int64_t defendants_share = greater_of(0, covered - greater_of(0, d->banks_share));
    return lesser_of(outlays, greater_of(0, d->to_bank - defendants_share));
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
    const int64_t              outlays = find_outlays_to_bank(f, acceptance + further);
    a->owed = d->to_bank;
    l->court_fee_owed = d->to_bank - outlays;
    acceptance = greater_of(acceptance, l->court_fee_owed - further);
    a->unentered += acceptance - f->acceptance +
                    greater_of(0, outlays - fee_account_outlays_by(f->others, EVER));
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

static int32_t next_day_of_act(const struct fee_facts *f, int32_t after)
{
    const struct dated_sums lists[] = {f->refunds, f->closings, f->moves};
    int32_t                 next = EVER;
    for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
        POOL_EACH(act, lists[i])
            if (act->day > after && act->day < next) next = act->day;
    return next;
}

static void settle_due_refund(struct ledger *l, int32_t day, int64_t amount)
{
    l->settled += amount;
    l->settled_early = lesser_of(l->settled_early + amount, due_early_by(l->facts, day));
}

/* Returns what the refund takes off the debt. */
static int64_t book_refund(struct ledger *l, int32_t day, int64_t amount)
{
    int64_t open = open_by(l, EVER);
    l->account.refunded += amount;
    settle_due_refund(l, day, take_from_stock(&amount, &open));
    (void)take_from_stock(&amount, &l->unclaimed);
    l->account.unentered += take_from_stock(&amount, &l->maybe_paid);
    const int64_t lowered = take_from_stock(&amount, &l->court_fee_owed);
    l->account.owed -= lowered;
    l->account.moved = lesser_of(l->account.moved, l->court_fee_owed);
    return lowered;
}

/* Such a refund is taken to be all that was due by its day. */
static void book_unpriced_refund(struct ledger *l, int32_t day)
{
    const int64_t open = open_by(l, day);
    l->account.has_doubtful_refund |= open_by(l, EVER) == 0 && l->maybe_paid <= FEE_ROUNDING_FEN &&
                                      l->court_fee_owed > 0 && day >= l->facts->decision.day;
    l->account.refunded += open;
    settle_due_refund(l, day, open);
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
    if (has_ended_by(l->facts, day)) l->account.is_due_unknown = false;
}

static void add_change(struct memory_pool *pool, struct dated_sums *changes, int32_t day,
                       int64_t amount)
{
    const struct dated_sum change = {day, amount};
    if (amount != 0) POOL_APPEND(pool, *changes, &change);
}

static void book_acts(struct ledger *l, struct memory_pool *pool, struct dated_sums *changes)
{
    const struct fee_facts *f = l->facts;
    for (int32_t day = next_day_of_act(f, 0); day != EVER; day = next_day_of_act(f, day)) {
        const int64_t refunded = sum_on(f->refunds, day);
        const bool    is_closed = has_no_amount_on(f->closings, day);
        add_change(pool, changes, (int32_t)greater_of(day, f->decision.day),
                   -book_refund(l, day, refunded));
        if (has_no_amount_on(f->refunds, day)) book_unpriced_refund(l, day);
        add_change(pool, changes, day, book_move(l, day));
        if (is_closed) book_closing(l, day);
        l->awaits_rest = refunded > 0 && !is_closed;
    }
}

/* What the defendants pay of their own accord joins the debt as it is paid. */
static void book_repaid_fees(struct ledger *l, struct memory_pool *pool, struct dated_sums *changes)
{
    const struct fee_facts repayments = {.moves = l->facts->repaid};
    for (int32_t day = next_day_of_act(&repayments, 0); day != EVER;
         day = next_day_of_act(&repayments, day)) {
        int64_t       amount = sum_on(l->facts->repaid, day);
        const int64_t repaid = take_from_stock(&amount, &l->account.borne);
        l->account.owed += repaid;
        add_change(pool, changes, day, repaid);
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
    a->is_appeal_fee_latest = appeal_day > a->due_early_since;
    a->due_early_since = (int32_t)greater_of(a->due_early_since, appeal_day);
}

static void set_due(struct ledger *l)
{
    struct fee_account *a = &l->account;
    const int64_t       open = open_by(l, EVER);
    /* Staff expect more although the estimate has arrived. */
    a->is_due_unknown |= l->awaits_rest && open == 0;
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
                                      struct dated_sums *debt_changes)
{
    struct ledger       l = {.facts = f};
    struct fee_account *a = &l.account;
    const int64_t       entered = sum_entered_fees(f);
    if (f->stage == FEES_ESTIMATED) estimate_refund(&l);
    if (f->stage == FEES_UNREAD) a->is_due_unknown = entered > 0 || f->is_acceptance_unpriced;
    if (f->stage == FEES_DECIDED) follow_decision(&l);
    book_acts(&l, pool, debt_changes);
    set_due(&l);
    /* No court has refunded an outlay, so a refund beyond the court fees shows a further one. */
    const int64_t outlays_borne =
        greater_of(0, fee_account_outlays_by(f->others, EVER) - (a->owed - l.court_fee_owed));
    a->paid = greater_of(entered + a->unentered, a->owed + a->refunded + a->due + outlays_borne);
    a->unentered = a->paid - entered;
    a->borne = a->paid - a->owed - a->refunded - a->due;
    if (f->stage != FEES_DECIDED) book_repaid_fees(&l, pool, debt_changes);
    return *a;
}
