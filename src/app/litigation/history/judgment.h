/* How a suit was decided on its merits, and the operative part (判项) that staff have entered from
 * the decision. loan_debt.h counts what is owed under it. */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "litigation/judged/owed_debt.h"

#define JUDGMENT_PAPER    "民事判决书"
#define SETTLEMENT_PAPER  "民事调解书"
#define FIRST_INSTANCE    "一审"
#define SECOND_INSTANCE   "二审"
#define DEFAULT_MAKES_DUE "其余各期一并到期"
#define DELAY_IS_REPLACED "不计，另有违约责任"
/* The values of an entry's `runs_until`. Without one, general interest runs until payment. */
#define UNTIL_EFFECT "生效之日"
#define UNTIL_PAY_BY "履行期限届满之日"
#define UNTIL_A_DAY  "指定日期"

struct judgment {
    struct date on;         /* year 0: the suit is not decided */
    const char *paper;      /* NULL: something is in force, and nobody has said what */
    bool        is_second;  /* the second instance has decided */
    bool        is_retried; /* the first instance has decided after a second */
};
struct judgment    judgment_of(const struct loan_history *history, const char *suit);
static inline bool judgment_is_known(const struct loan_history *history, const char *suit)
{
    return judgment_of(history, suit).on.year != 0;
}

/* How a party is liable, the lightest first. LIABLE_THING: only with what he has mortgaged. */
enum liability {
    LIABLE_UNNAMED,
    LIABLE_NONE,
    LIABLE_THING,
    LIABLE_GENERAL,
    LIABLE_JOINT,
    LIABLE_DEBTOR
};
/* Of the `part` in a row of an entry's `liable`. */
enum liability liability_of(const json_t *row);
struct liable_party {
    const char    *key;
    enum liability liability;
    int64_t        limit;    /* in fen; 0: none */
    bool is_principal_limit; /* the limit is on principal alone, and interest comes on top */
};
enum interest_end { INTEREST_ENDS_AS_TERMS, INTEREST_ENDS_IN_FORCE, INTEREST_ENDS_WHEN_DUE };

/* An operative part, and the money that has come in for its suit. */
struct operative_part {
    struct owed_terms terms;        /* without pay_by and bankrupt_on, which events decide */
    int               days;         /* granted for paying; -1: the docket's number holds */
    enum interest_end interest_end; /* events may decide terms.interest_until too */
    bool              is_settlement, is_unreadable;
    struct {
        struct liable_party *all;
        size_t               n;
    } liable;
    struct {
        struct dated_sum *all; /* by the day from which each counts */
        size_t            n;
    } recoveries;
    struct name_list payers; /* for each recovery the payer's key; empty if he is unknown */
};
/* Sets suit->part from suit->judged. The history must have its events and parties. */
void judgment_decode_part(struct loan_history *history, struct history_suit *suit);

/* The entry (judgment_entries.h) of the newest operative part, even if a second instance has
 * replaced that decision; and the entry of the one that holds. NULL: there is none. */
const json_t *judgment_last_part(const struct loan_history *history, const char *suit);
const json_t *judgment_part(const struct loan_history *history, const char *suit);
/* The last day whose payments the part's sums already allow for, in days since 1970. */
int32_t       judgment_deducted_until(const json_t *part);
/* The days of a year by which the part's rates are divided. */
int           judgment_day_base(const json_t *part);
/* A text member of an entry or a row, in fen or in days since 1970. 0: it is absent. */
int64_t       judgment_fen(const json_t *object, const char *member);
int32_t       judgment_day(const json_t *object, const char *member);

/* Completes each decided suit of a history that has all other events. a is the loan's claim. Once a
 * judgment in force is paid, its notes get EVENT_SETTLED, whatever the bank's books still show. */
enum gz_err judgments_add(const json_t *settings, const struct loan_facts *f,
                          const struct loan_answer *a, struct loan_history *history);
/* Then sets `recovered` of every suit, decided or not. A repayment counts for the newest suit that
 * claimed its note on that day. */
void        judgments_count_recoveries(const struct loan_facts *f, const struct loan_answer *a,
                                       struct loan_history *history);
