/* The one line that tells a borrower or guarantor how much to pay, and by when. Pure. Sums are fen,
 * and a date in the year 0 is unknown. party_pay.h gathers the facts. */
#pragma once
#include "app/litigation/history/loan_debt.h"
#include "app/loan/my_loan.h"

enum pay_kind {
    PAY_NOTHING,
    PAY_SCHEDULED,  /* the contract's next instalment */
    PAY_INSTALMENT, /* the next one of a plan or of a 调解书 */
    PAY_OVERDUE,    /* arrears; later instalments keep their days */
    PAY_WHOLE,
    PAY_JUDGED,
    PAY_UNKNOWN,
};
/* What the line rests on, or why nothing is asked. A ground that tells of a suit is given only to
 * somebody who has been served. */
enum pay_ground {
    GROUND_CONTRACT,
    GROUND_PLAN,
    GROUND_PLAN_KEPT,
    GROUND_PLAN_BROKEN,
    GROUND_CLAIM, /* of a pending suit */
    GROUND_JUDGMENT,
    GROUND_MEDIATION,
    GROUND_MEDIATION_BROKEN,
    GROUND_ENFORCED,  /* 执行完毕, whether or not the bank has the money */
    GROUND_SETTLED,   /* the debt, or this person's limit, is paid */
    GROUND_FREED,     /* the decision asks nothing of this person */
    GROUND_SECONDARY, /* a general guarantor, until enforcement against the borrower fails */
    GROUND_THING,     /* liable only with what is mortgaged or pledged */
    GROUND_SOLD,      /* the bank does not see what is paid to the buyer */
};

struct pay_line {
    enum pay_kind   kind;
    enum pay_ground ground;
    int64_t         amount;       /* unless nothing is asked, or the kind is unknown */
    struct date     by;           /* for a sum that is due already and grows daily: today */
    int64_t         after_breach; /* under a running plan, today's debt without it; 0: unknown */
    bool            is_estimate;
    bool            is_limited; /* the amount is a guarantor's limit, and the debt is higher */
    bool            has_more;   /* other notes of the loan ask for money too */
};

struct pay_person {
    enum liability liability; /* by the contract */
    int64_t        limit;     /* 0: none */
    struct date    today;
};
/* By the contract alone. arrears: as of my_loan_arrears; 0 if they cannot be counted. */
struct pay_line pay_line_of_contract(const struct pay_person *who, const struct my_loan *loan,
                                     int64_t arrears);

struct pay_case {
    struct terms_standing plan;
    struct loan_debt      debt;      /* on the notes of the suit; without one, on all */
    bool                  is_sure;   /* the records reach to today */
    bool                  is_served; /* with the complaint of that suit, and still a defendant */
    bool                  is_decided, has_decision;
    struct date           decided_on;
    /* The rest is read only if the person has the decision. */
    struct loan_debt      own;           /* this person's share */
    struct terms_standing terms;         /* of a 调解书 */
    bool                  has_no_assets; /* an enforcement has ended without finding any */
};
/* By a plan, a suit or a decision. With PAY_NOTHING and GROUND_CONTRACT, none of them applies. */
struct pay_line pay_line_of_case(const struct pay_person *who, const struct pay_case *c);
/* The last day to pay under the decision, if it binds this person and nothing defers or ends it. */
struct date     pay_line_perform_day(const struct pay_line *line, const struct pay_case *c);
