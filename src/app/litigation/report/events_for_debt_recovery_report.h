/* Turns suits into the dated events that the debt recovery report adds up: money received, the
 * filing, the decision, and payments of the court fee. An open suit also gives an event for today,
 * for the debt still outstanding. */
#pragma once
#include "app/litigation/report/suit_snapshot_for_reports.h"

/* Lists the report's figures as X(constant, name in the API, unit, span). The span selects the
 * events that count:
 * - PERIOD: events in the reporting period
 * - UNTIL: all events up to the period's end
 * - TODAY: all events so far
 * data/api/pages/bank/reports.json explains each figure. */
#define RECOVERY_FIGURES(X)                                                                        \
    X(RECEIPTS, "receipts", SUITS, PERIOD)                                                         \
    X(CASH, "cash", FEN, PERIOD)                                                                   \
    X(PRINCIPAL, "principal", FEN, PERIOD)                                                         \
    X(INTEREST, "interest", FEN, PERIOD)                                                           \
    X(COSTS, "costs", FEN, PERIOD)                                                                 \
    X(EXCESS, "excess", FEN, PERIOD)                                                               \
    X(UNSPLIT, "unsplit", FEN, PERIOD)                                                             \
    X(ALL_CASH, "all_cash", FEN, PERIOD)                                                           \
    X(ALL_PRINCIPAL, "all_principal", FEN, PERIOD)                                                 \
    X(UNSUED_CASH, "unsued_cash", FEN, PERIOD)                                                     \
    X(SUED_CASH, "sued_cash", FEN, PERIOD)                                                         \
    X(WRITTEN_OFF_CASH, "written_off_cash", FEN, PERIOD)                                           \
    X(LEDGER_CASH, "ledger_cash", FEN, PERIOD)                                                     \
    X(YEAR_CASH, "year_cash", FEN, PERIOD)                                                         \
    X(UNKNOWN_CASH, "unknown_cash", SUITS, PERIOD)                                                 \
    X(IN_DOUBT, "in_doubt", FEN, PERIOD)                                                           \
    X(BOOK_FALL, "book_fall", FEN, PERIOD)                                                         \
    X(IN_KIND, "in_kind", FEN, PERIOD)                                                             \
    X(IN_KIND_PRINCIPAL, "in_kind_principal", FEN, PERIOD)                                         \
    X(FILED, "filed", SUITS, PERIOD)                                                               \
    X(CLAIMED, "claimed", FEN, PERIOD)                                                             \
    X(DECIDED, "decided", SUITS, PERIOD)                                                           \
    X(UNENTERED, "unentered", SUITS, PERIOD)                                                       \
    X(AWARDED, "awarded", FEN, PERIOD)                                                             \
    X(FEES, "fees", FEN, PERIOD)                                                                   \
    X(OTHER_FEES, "other_fees", FEN, PERIOD)                                                       \
    X(REFUNDED, "refunded", FEN, PERIOD)                                                           \
    X(UNPRICED_REFUNDS, "unpriced_refunds", SUITS, PERIOD)                                         \
    X(NET_FEES, "net_fees", FEN, PERIOD)                                                           \
    X(UNDATED_FEES, "undated_fees", FEN, TODAY)                                                    \
    X(OPEN, "open", SUITS, TODAY)                                                                  \
    X(UNCOUNTED, "uncounted", SUITS, TODAY)                                                        \
    X(OWED, "owed", FEN, TODAY)                                                                    \
    X(OWED_PRINCIPAL, "owed_principal", FEN, TODAY)                                                \
    X(STOPPED, "stopped", SUITS, TODAY)                                                            \
    X(PROVISIONAL, "provisional", FEN, TODAY)                                                      \
    X(RAISED, "raised", FEN, PERIOD)                                                               \
    X(LOWERED, "lowered", FEN, PERIOD)                                                             \
    X(RATE_CASH, "rate_cash", FEN, UNTIL)                                                          \
    X(RATE_BASE, "rate_base", FEN, UNTIL)

enum debt_recovery_report_column {
#define RECOVERY_FIGURE_ENUM(constant, name, unit, span) RECOVERY_##constant,
    RECOVERY_FIGURES(RECOVERY_FIGURE_ENUM)
#undef RECOVERY_FIGURE_ENUM
        RECOVERY_FIGURES_N
};
enum recovery_report_column_date_range { SPAN_PERIOD, SPAN_TODAY, SPAN_UNTIL };
extern const struct recovery_report_column_definition {
    const char                            *name;
    enum figure_unit                       unit;
    enum recovery_report_column_date_range span;
} recovery_figure_definitions[RECOVERY_FIGURES_N];
struct debt_recovery_report_figures {
    int64_t values[RECOVERY_FIGURES_N];
};

enum debt_recovery_event_kind {
    RECOVERY_OF_RECEIPT,
    RECOVERY_OF_LEDGER_RISE, /* This and the next two come from suit_totals.h. */
    RECOVERY_OF_YEAR_REST,
    RECOVERY_OF_UNKNOWN_CASH,
    RECOVERY_OF_BOOK_FALL,
    RECOVERY_OF_PROPERTY,
    RECOVERY_OF_FILING,
    RECOVERY_OF_NEW_SUIT, /* the bank sued again for the unpaid rest of the debt */
    RECOVERY_OF_TOTALS,   /* a suit with stated totals enters the recovery rate */
    RECOVERY_OF_DECISION,
    RECOVERY_OF_FEE,
    RECOVERY_OF_OTHER_FEE,
    RECOVERY_OF_REFUND,
    RECOVERY_OF_ADJUSTMENT,
    RECOVERY_OF_OPEN_SUIT
};
struct debt_recovery_event {
    enum debt_recovery_event_kind    kind;
    const struct suit_report_entry  *suit;
    /* The event's date; year 0 for a debt still outstanding, or for a fee paid on an unknown day */
    struct date                      on;
    struct report_group_key_and_name officer; /* the suit's officer on the day of the event */
    const struct suit_recovered_payment
           *receipt;    /* only for RECOVERY_OF_RECEIPT and RECOVERY_OF_PROPERTY */
    int64_t amount;     /* a fee, a refund, a ledger's cash or a fall, in fen; 0 if unknown */
    int64_t adjustment; /* in fen, with its sign; only for RECOVERY_OF_ADJUSTMENT */
};
struct debt_recovery_report_figures report_figures_of_recovery_event(
    const struct debt_recovery_event *e);

/* Whether a dated event counts in a period. A year's rest needs the year from its first day, and
 * unknown cash only one day in common. */
bool recovery_event_is_in_period(const struct debt_recovery_event *e, struct report_period period);

struct recovery_report_input {
    /* The suits to report on, which must have been read together with their payments. The report
     * allocates some of its strings in their memory pool. */
    struct suit_report_snapshot           *suits;
    const struct former_officers_of_suits *former_officers;
};
typedef enum gz_err (*recovery_visitor)(void *ctx, const struct debt_recovery_event *e);
enum gz_err visit_all_debt_recovery_events(struct recovery_report_input from,
                                           recovery_visitor visit, void *ctx);
