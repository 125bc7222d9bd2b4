/* A letter about a loan in default, to one person (通知): its facts put into one of the forms
 * data/forms/notice-*.txt. Pure. */
#pragma once
#include "base/arena.h"
#include "base/date.h"
#include "base/money.h"
#include "litigation/paper.h"

enum notice_kind { NOTICE_CALL, NOTICE_DEMAND, NOTICE_GUARANTOR, NOTICE_KINDS };
const char *notice_kind_name(enum notice_kind kind);  /* "call" */
const char *notice_kind_label(enum notice_kind kind); /* "提前到期通知" */
/* False: there is no such kind. */
bool        notice_kind_named(struct bytes name, enum notice_kind *out);

/* Forms call them by these names. What is not known is empty, zero, or of the year 0. */
struct notice_facts {
    struct bytes at; /* empty: they stand in no suit */
    struct bytes number;
    struct date  on;

    struct bytes name, address; /* of the addressee */
    bool         is_person;
    struct bytes mode; /* of his guarantee: joint general */
    struct money max;

    struct bytes lender, receiver, phone; /* who writes, and whom to call there */

    struct bytes borrower, contract_no, contract_title;
    struct bytes clause; /* that allows early maturity */
    struct money amount;
    struct date  signed_on, overdue_since, called_on;

    struct date  last;  /* day that the figures count */
    struct bytes notes; /* of which they are; empty: of all that the loan has */
    struct money principal, not_due /* of the principal */, interest, penalty, compound;
    struct money total;             /* zero: the letter names no figures */
    struct money costs, paid_today; /* that a pending suit claims; that the figures allow for */
    bool         is_secured;

    struct bytes court, case_no; /* of the suit, as far as they are known */
    bool         is_sued, is_in_force, is_enforcing;
    struct bytes paper;         /* that has decided the suit; the rest is set only with it */
    struct bytes parts;         /* of the total, in words; they replace principal and interest */
    struct money due;           /* of the total, if instalments leave some of it for later */
    bool         is_estimate;   /* of the total */
    bool         has_undecided; /* the total includes notes that the paper is not about */
};

enum notice_row { NOTICE_ROW_LETTER, NOTICE_ROW_RECEIPT, NOTICE_ROW_MESSAGE, NOTICE_ROWS };
enum { NOTICE_MEMORY = 256 * 1024 }; /* of an arena that is enough for any */

/* A PAPER_LETTER with these rows, in the arena. GZ_MALFORMED: the form is wrong. */
enum gz_err notice_paper_make(enum notice_kind kind, const struct notice_facts *facts,
                              struct arena *arena, struct paper *out);
