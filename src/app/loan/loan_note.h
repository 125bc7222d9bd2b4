/* A note (借据) as its records tell it: what was drawn, its plan, what was repaid, and since when
 * something that was due has never been paid. */
#pragma once
#include "app/loan/loan_facts.h"
#include "base/date.h"
#include "base/money.h"
#include "litigation/loan/loan_field.h"

enum { NOTE_INSTALMENTS_MAX = 400, NOTE_REPAYMENTS_MAX = 1000 };

struct note_instalment {
    struct date  due;
    struct money principal, interest;
    bool         was_early; /* no plan had it: it was repaid, and the plan made anew */
};
struct note_repayment {
    struct date  date;
    struct money principal, interest; /* interest: with penalty and compound interest */
    struct money plain_interest;      /* of the term alone */
};
struct loan_note {
    const struct voucher_record *drawdown;
    struct bytes                 no;
    struct money                 drawn;
    struct date                  drawn_on, maturity;
    struct date                  planned_on;     /* the plan that holds was made */
    struct date                  overdue_since;  /* year 0: all that was due is paid */
    struct date                  interest_from;  /* of the claim: all before it was paid */
    struct date                  counted_from;   /* repayments from then on are the claim's */
    struct date                  accelerated_on; /* the notice arrived; year 0: none did */
    struct date                  reminded_on;    /* the last reminder that arrived; year 0: none */
    const struct voucher_record *last_repayment; /* NULL: none */
    size_t                       plan_n, repaid_n;
    struct note_instalment       plan[NOTE_INSTALMENTS_MAX];
    struct note_repayment        repaid[NOTE_REPAYMENTS_MAX];
};

/* Was the notice delivered, and does it make all due (宣布提前到期)? */
bool        loan_notice_arrived(const struct loan_facts *f, const struct voucher_record *r);
bool        loan_notice_accelerates(const struct loan_facts *f, const struct voucher_record *r);
/* When it arrived. GZ_MALFORMED. */
enum gz_err loan_notice_day(const struct loan_facts *f, const struct voucher_record *r,
                            struct date *out);
/* GZ_MALFORMED: a value of a record is not what its kind says (masked, or corrected by hand);
 * GZ_LIMIT: too many instalments or repayments. *why says which. */
enum gz_err loan_note_read(const struct loan_facts *f, const struct voucher_record *drawdown,
                           struct date today, struct loan_note *out, const char **why);
