/* Generates a letter to one person about a loan in default (通知), by filling one of the templates
 * data/forms/notice-*.txt. Pure. */
#pragma once
#include "base/arena.h"
#include "base/date.h"
#include "base/money.h"
#include "litigation/court_document_rows.h"

enum debtor_letter_kind { NOTICE_ACCELERATION, NOTICE_DEMAND, NOTICE_GUARANTOR, NOTICE_KINDS };
/* Returns the API name of this kind of letter, such as "demand". */
const char *debtor_letter_kind_name(enum debtor_letter_kind kind);
const char *debtor_letter_kind_label(enum debtor_letter_kind kind); /* the Chinese display label */
/* Finds a kind of letter by its name. Returns false if there is none. */
bool        debtor_letter_kind_from_name(struct bytes name, enum debtor_letter_kind *out);

/* The values for a letter's template, which uses these field names. An unknown value is empty,
 * zero, or a date in the year 0. */
struct debtor_letter_values {
    /* Unused and always empty. The template engine requires this member at the start of every
     * struct that it renders. */
    struct bytes at;
    struct bytes number;
    struct date  on;

    struct bytes name, address; /* the addressee's name and address */
    bool         is_person;
    struct bytes mode; /* the addressee's type of guarantee: "joint" or "general" */
    struct money max;
    bool         lacks_max; /* the guarantee has a maximum, whose amount is unknown */

    struct bytes lender, receiver, phone; /* the sending bank, its contact person and their phone */
    struct bytes account_name, account_number, account_bank; /* the sender's receiving account */
    struct bytes
        own_tail; /* the last digits of the account from which the addressee repays, if any */

    struct bytes borrower, contract_no, contract_title;
    struct bytes clause; /* the contract clause that allows acceleration */
    struct money amount;
    struct date  signed_on, overdue_since, called_on;

    struct date  last;  /* the last day for which the amounts include interest */
    struct bytes notes; /* the loan notes that the amounts cover; empty: all of them */
    struct money principal, not_due /* the part of the principal that is not yet due */, interest,
        penalty, compound;
    struct money total; /* the total owed; zero if the letter states no amounts */
    /* `costs` are the costs claimed in a pending suit. `paid_today` is what the debtor paid today,
     * which the letter's amounts have already deducted. */
    struct money costs, paid_today;
    /* The day of the newest balance from which the amounts start, if any. With `is_lump`, all
     * interest is in `interest`. */
    struct date  books_on;
    bool         is_lump, reserves_interest;
    bool         is_secured;
    struct bytes rates; /* the yearly penalty rates of the notes, such as "5.4%、6.525%" */

    struct bytes court, case_no; /* the court and case number of the loan's suit, if known */
    bool         is_sued, is_in_force, is_enforcing;
    /* The judgment or settlement that decided the suit. This field and all later ones are set only
     * if the suit has been decided. */
    struct bytes paper;
    struct bytes parts; /* the total's breakdown as text, shown instead of principal and interest */
    struct money due;   /* the part of the total that is due now, if instalments defer the rest */
    struct money paid;  /* payments received that the judgment has not already deducted */
    struct money daily; /* what each further day adds to the total */
    struct date  stopped_on;    /* the day of the total, if that is provisional */
    struct date  omitted_until; /* the last day of the delay interest that is left out, if known */
    bool         omits_delay;   /* the total leaves out delay interest, which the bank reserves */
    bool         lacks_rate;    /* the same for interest whose sum or rate is unknown */
    bool         is_confirmed;  /* the total is calculated from a confirmed balance */
    bool         is_estimate;   /* the total is an estimate */
    bool         has_undecided; /* the total includes loan notes that the judgment does not cover */
};

enum debtor_letter_part { NOTICE_ROW_LETTER, NOTICE_ROW_RECEIPT, NOTICE_ROW_MESSAGE, NOTICE_ROWS };
enum { NOTICE_MEMORY = 256 * 1024 }; /* an arena size, in bytes, that fits any letter */

/* Builds the letter in the arena. The result has three parts: the letter, a form to acknowledge its
 * receipt, and a short text message. GZ_MALFORMED: the template is invalid. */
enum gz_err debtor_letter_make(enum debtor_letter_kind            kind,
                               const struct debtor_letter_values *values, struct arena *arena,
                               struct paper *out);
