/* What a loan's history holds about money: the payments received, their splits, a ledger's
 * totals, the agreed plan, and what the previous release had concluded. Amounts are in fen. */
#pragma once
#include "base/date.h"
#include "litigation/docket_to_loan_events.h"
#include "litigation/judged/instalment_plan_status.h"
#include "litigation/judged/payment_target.h"
#include "litigation/loan_event.h"

/* The stored kinds of transfer. The first is also the channel of a repayment from a court. */
#define MONEY_FROM_COURT "法院执行款"
#define PAID_IN_KIND     "以物抵债"
#define COSTS_FROM_PAYER "对方直接付的费用"

/* Whether the debt's sums allow for a payment (payment_places.h). Caches store these numbers. */
enum payment_place {
    PAYMENT_UNPLACED = 0, /* No list applies, so its day tells. */
    PAYMENT_IN_CLAIM = 1,
    PAYMENT_IN_PAPER = 2,
    PAYMENT_IN_BALANCE = 3,
    PAYMENT_AFTER_SUMS = 4,
    PAYMENT_DECLINED = 5, /* after the sums, although the judge found it no payment of this debt */
    PAYMENT_ASKED = 6
};

struct received_payment_list {
    struct received_payment *all; /* sorted by the day of receipt */
    size_t                   n;
};

/* One sum that the bank has received: a repayment from its books, or a transfer that staff have
 * entered by hand. Amounts are in fen, and an absent text is "". */
struct received_payment {
    struct date                  on;
    int64_t                      amount;
    const char                  *channel, *payer, *transaction_no, *record;
    bool                         is_staff_entered_transfer;
    /* The fields down to measure_record are set only for a transfer. */
    bool                         has_scan;
    /* The day on which the court seized the money or confirmed the auction. */
    struct date                  seized_on;
    /* The repayments in the bank's books that duplicate this hand-entered transfer, wholly or in
     * part. */
    struct received_payment_list matching_repayments;
    /* All parts of the payments about which the officer is asked, with their whole amounts
     * (duplicate_payment.h). */
    struct received_payment_list doubtful_repayments;
    struct date                  booked_on; /* a matching repayment's earlier day */
    bool                         is_in_kind;
    const char                  *measure_record; /* the 以物抵债 for which this value was entered */
    const char                  *confirms;       /* the court's booked payment that it confirms */
    /* What its source says (settle/property_money.h). A stored transfer has none. */
    const char                  *source, *source_thing;
    struct identifier_list       secured_loans; /* of the security that has brought it */
    bool                         has_one_limit, lacks_ruling;
    /* The fields down to not_duplicate_record are set only for a repayment from the bank's books.
     * The first three are not cached: its payment's key (whole_payments.h), its note's number, and
     * in a joined list the names of its parts, if it has several. */
    const char                  *payment, *note, *part_names;
    int64_t                      doubted; /* in doubtful_repayments: the fen that both may have */
    /* The fen of the repayment that the bank's books applied to principal. */
    int64_t                      principal;
    struct payment_target        target;
    /* The evidence number of the record in which staff declared that this repayment is not the same
     * money as any transfer; "" if there is no such record. */
    const char                  *not_duplicate_record;

    bool is_booked_elsewhere; /* The books gave this share to another loan of the case. */

    enum payment_place place;

    /* In a case with several loans, `amount` is this loan's share of divided_amount. The contract
     * is NULL unless the money was recorded on another loan (shared_case_money.h). */
    int64_t     divided_amount;
    const char *other_contract;
};

/* A received sum, split by what it paid for. The parts add up to the amount received. */
struct payment_breakdown {
    int64_t principal;
    int64_t interest; /* includes penalty, compound and delay interest, and liquidated damages */
    int64_t costs;    /* includes the court fee */
    int64_t excess;   /* paid beyond the debt */
    /* Money that cannot be split, because neither the bank's books nor an operative part covers
     * it. */
    int64_t unsplit;
};

struct suit_recovered_payment {
    struct date              on;
    struct payment_breakdown parts;
    /* True if the court's operative part, not the contract, determined the split. */
    bool                     is_judged;
    bool                     is_in_kind;     /* property taken in payment, which is no cash */
    bool                     is_written_off; /* the debt had been written off (核销) by that day */
    bool        is_before_import;            /* only that keeps it from being an imported suit's */
    const char *way, *payer, *number /* the transaction number */, *record;
    const char *payment, *note, *part_names; /* as in a received_payment; the first is cached */
    int64_t     in_doubt; /* the fen that `parts` leaves out, since a transfer may have them too */
};

struct suit_recovered_payments {
    struct suit_recovered_payment *all;
    size_t                         n;
};

struct ledger_cash {
    /* What a total has risen by beyond the recorded payments, on the day of the later sheet. */
    struct dated_sums rises;
    /* What a year's 本年收回 has beyond those and the payments, on the day of its last sheet. */
    struct dated_sums year_rests;
    struct date       unknown_until; /* The months' cash is unknown up to this day, if any. */
};

struct suit_totals {
    struct optional_amount claimed;
    struct optional_amount recovered; /* from the filing up to and including `recovered_until` */
    struct date            recovered_until;
    struct ledger_cash     ledger;
    struct dated_sums      book_falls; /* suit_totals.h */
    bool        has_unknown_cash; /* Any suit's notes have fallen by more than the known money. */
    /* Any suit's write-off (核销), from its loan's status. add_recovered_payments_to_history sets
     * both. The day is absent if none is recorded, and the evidence number is not cached. */
    struct date written_off_on;
    const char *write_off_record;
};

/* A loan's agreed repayment plan and how far it is fulfilled. A cached copy holds only the loan
 * notes covered, the plan's state, when that state began, and the day of the agreement. */
struct agreed_repayment_plan {
    /* How far the plan is fulfilled. The state is INSTALMENT_PLAN_NONE if no plan was agreed, or if
     * a mediated settlement (调解书) has replaced the plan. */
    struct instalment_plan_status standing;
    int64_t                       offer_number; /* the agreed offer's number; 0 if there is none */
    bool                          is_mediated;
    /* Set if a mediated settlement (调解书) has replaced the repayment plan: the status that the
     * plan would have if it still applied. */
    struct instalment_plan_status status_if_not_replaced;
    /* True if the bank's books show that debt on the plan's loan notes was waived after the plan
     * was offered. */
    bool                          has_waiver;
    struct identifier_list        notes; /* the loan notes that the plan covers */
    /* The debt that the core banking system still shows on the plan's loan notes after the plan, or
     * the mediated settlement (调解书) that replaced it, is fully paid. The bank must waive this
     * amount. For a paid settlement, `standing.since` is the day of payment. */
    int64_t                       remainder_to_waive;

    /* A mediated settlement (调解书) based on this plan states the debt as of this day, and counts
     * only the payments made after it. */
    int32_t cut_off_day;
    /* The fen paid towards the plan's instalments up to the date as of which the court settlement
     * states the debt. */
    int64_t paid_before_cut_off;
    int64_t overdue_principal; /* the principal overdue on the settlement's cut-off day */

    int32_t                             agreed_day;
    /* If the plan is an 执行和解 on paper: the evidence number of its terms, which is cached, and
     * the plan that the loan would have without it. */
    struct bytes                        paper_record;
    const struct agreed_repayment_plan *offered;
};

/* What confirmed balances have added to the calculated debt, in fen; negative if they lowered it.
 */
struct debt_adjustments {
    struct debt_adjustment {
        int32_t day;
        int64_t amount, principal;
    }     *all;
    size_t n;
};

/* All members are 0 unless the previous release knew the suit and its money is unchanged. */
struct upgrade_mark {
    struct date            paid_on;  /* absent if the debt was open */
    int64_t                overpaid; /* in fen */
    bool                   is_paid_by_plan;
    /* The rest is not cached. */
    struct date            concluded_on;
    bool                   had_task_about_stops;
    struct identifier_list new_records; /* the loan's records that the release has not seen */
    /* A paid suit's figures. The receipts have only their days, numbers and splits. */
    struct suit_recovered_payments receipts;
    struct debt_adjustments        adjustments;
    struct {
        struct marked_payment {
            const char            *record;
            int64_t                share;    /* the fen that went to this suit */
            struct identifier_list bookings; /* the repayments that counted as the same money */
        }     *all;
        size_t n;
    } payments;
};
