/* The account of a case's fees (docs/dev/judged-debt.md). Each fen that the bank has paid is borne
 * by it, owed by the defendants, refunded, or due from the court. The account goes on after the
 * decision: if that awards a fee of 7,300, and the bank advances 8,000 for an appraisal in the
 * enforcement, the defendants owe 15,300. When the 8,000 come back, they owe the 7,300 as before.
 * Sums are fen. Days count from 1970, and 0 is none. Pure. */
#pragma once
#include "litigation/dated_sum.h"
#include "litigation/judged/named_fees.h"
#include "litigation/memory_pool.h"

/* The kinds of fee: X(constant, code in the API, label, whether it is an outlay). A court neither
 * holds nor refunds an outlay. Records store the labels and cached histories the positions, so add
 * a new kind at the end. LAW 诉讼费用交纳办法#12 */
#define FEE_KINDS(X)                                                                               \
    X(FIRST_INSTANCE, "first_instance", "一审受理费", false)                                       \
    X(APPEAL, "appeal", "上诉费", false)                                                           \
    X(PRESERVATION, "preservation", "保全费", false)                                               \
    X(ANNOUNCEMENT, "announcement", "公告费", true)                                                \
    X(OTHER, "other", "其他费用", true)                                                            \
    X(APPRAISAL, "appraisal", "评估费", true)                                                      \
    X(AUCTION, "auction", "拍卖辅助费", true)
#define FEE_KIND_CONSTANT(constant, code, label, is_outlay) FEE_KIND_##constant,
#define FEE_KIND_CODE(constant, code, label, is_outlay)     code,
#define FEE_KIND_LABEL(constant, code, label, is_outlay)    label,

enum fee_kind { FEE_KIND_UNSTATED, FEE_KINDS(FEE_KIND_CONSTANT) FEE_KINDS_N };
/* Takes a code or a label. Any other text gives FEE_KIND_UNSTATED. */
enum fee_kind fee_kind_named(const char *name);
/* Returns "" for FEE_KIND_UNSTATED, and for a kind in a newer release's cache. */
const char   *fee_kind_label(enum fee_kind kind);
bool          fee_account_is_outlay(enum fee_kind kind);

enum { FEE_ROUNDING_FEN = 100 }; /* Courts round their fees to the yuan. */

struct fee_payments {
    struct fee_payment {
        enum fee_kind kind;
        int32_t       day;
        int64_t       amount;
        int64_t       excess; /* of `amount`: what a court fee's notice did not ask for */
    }     *all;
    size_t n;
};

/* Caches store these numbers. */
enum refund_subject {
    REFUNDS_UNSTATED = 0, /* Earlier releases did not ask. */
    REFUNDS_COURT_FEE = 1,
    REFUNDS_OUTLAY = 2,    /* that the bank has advanced in the enforcement */
    REFUNDS_OTHER_FEE = 3, /* A reviewer has found that the debt does not include it. */
};
struct fee_refunds {
    struct fee_refund {
        int32_t             day;
        int64_t             amount; /* 0: unknown */
        enum refund_subject subject;
    }     *all;
    size_t n;
};

/* The costs in the balances from which a debt runs, by day. */
struct fee_balances {
    struct fee_balance {
        int32_t day;
        int64_t fee, costs;
        int64_t outlays;       /* of the enforcement; a sheet has no column for them */
        bool    is_from_sheet; /* and not confirmed by staff */
        bool    is_zero;       /* It ends the whole debt. */
    }     *all;
    size_t n;
};

/* What an operative part says of the fees. Without one, only `day` and `is_settlement` are set. */
struct fee_decision {
    int32_t           day;
    struct named_fees named;
    int64_t           to_bank, outlays_to_bank; /* The first includes the second. */
    int64_t           banks_share;              /* -1: not stated */
    int64_t           costs;                    /* what it awards beside the fees */
    bool              is_settlement, is_lost, is_summary_procedure;
};
enum fee_stage {
    FEES_PENDING,
    FEES_ESTIMATED,  /* The suit has ended, or was mediated, without an operative part. */
    FEES_BY_BALANCE, /* A judgment has no operative part, so only a balance shows what is owed. */
    FEES_DECIDED,
};

/* The lists may be in any order, except the balances. */
struct fee_facts {
    int64_t           claimed;    /* 0: unknown */
    int64_t           acceptance; /* what was paid of the 受理费, up to what the court asked for */
    bool              is_acceptance_unpriced; /* It was paid, but nobody has entered its sum. */
    struct dated_sums overpayments;           /* of the 受理费 */
    struct fee_payments others;

    enum fee_stage      stage;
    /* For FEES_ESTIMATED: the court keeps half of the claim's 受理费, and at least that sum. */
    bool                is_halved;
    int64_t             kept_at_least;
    struct fee_decision decision;
    struct fee_balances balances;
    int32_t             enforced_on; /* the day of the first application for enforcement */
    int32_t             ended_on;    /* The court must refund from this day, which may be ahead. */
    int32_t             remanded_on, appeal_withdrawn_on; /* The second is of the bank's appeal. */

    struct fee_refunds refunds;
    struct dated_sums  closings; /* the days on which the bank has ceased to expect more */
    struct dated_sums  moves;  /* what the bank claims from the defendants in place of the court */
    struct dated_sums  repaid; /* what the defendants have paid expressly for the bank's costs */
};

struct fee_account {
    int64_t  paid, borne, owed, refunded, due; /* The first is the sum of the others. */
    int64_t  unentered;                        /* of `paid`: only a decision or refund shows it */
    int64_t  moved;                            /* of `owed` */
    int64_t  movable; /* of `due`: the most that can be the defendants' share */
    /* Of `due`: what does not wait for the end of the suit, and the day of its latest cause. */
    int64_t  due_early;
    int32_t  due_early_since;
    bool     is_appeal_fee_latest;
    bool     is_due_unknown; /* More may be due. Meanwhile `borne` includes it. */
    /* A refund without a sum came when nothing was due, so it may have lowered the debt. */
    bool     has_doubtful_refund;
    /* The first refund that lowers a balance's debt, or may, although nobody has said of what it
     * is.
     */
    int32_t  unconfirmed_refund_on;
    int64_t  court_fees; /* that a payment, a decision or a balance shows */
    /* The outlays of the enforcement: all that were advanced, those of them that have been
     * refunded, and a bit for each of their kinds. */
    int64_t  advanced, returned;
    unsigned advanced_kinds;
};

/* What the account does to the debt. Each list is sorted by day, and a negative sum is a refund. */
struct fee_debt_changes {
    struct dated_sums   fee, outlays;
    struct fee_balances balances; /* those of the facts, with the sums from which the debt runs */
};

/* *changes must be {0}, and gets its lists from the pool. */
struct fee_account fee_account_settle(const struct fee_facts *f, struct memory_pool *pool,
                                      struct fee_debt_changes *changes);

/* Staff chase a court only for what it owes, or may owe. */
static inline bool fee_account_awaits_refund(const struct fee_account *a)
{
    return a->due > 0 || a->is_due_unknown;
}
/* Returns what was paid of these kinds up to that day, without any excess. */
int64_t fee_account_paid_by(struct fee_payments list, enum fee_kind kind, int32_t day);
int64_t fee_account_outlays_by(struct fee_payments list, int32_t day);
/* Returns the most that a court may charge, or 0 if the law or an unknown claim sets no limit. */
int64_t fee_account_lawful_maximum(enum fee_kind kind, int64_t claimed);
