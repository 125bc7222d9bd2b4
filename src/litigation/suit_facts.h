/* What a suit says: the members of its JSON object under their own names (docs/dev/documents.md),
 * and what follows from them. Papers are made of it (paper_make.h), rules judge it (suit_check.h).
 * A text that is not there is empty, a date has the year 0, a group is NULL. `at` is where the
 * struct stands in the suit, a JSON pointer. All of it is borrowed from an arena. Pure. */
#pragma once
#include "base/date.h"
#include "base/money.h"
#include "litigation/exhibit_kind.h"

struct suit_list { /* of structs, whose type stands behind it as a comment */
    const void *first;
    size_t      n;
};

struct suit_person { /* who heads a firm, runs a shop or acts for the plaintiff */
    struct bytes at, name, employer, post, phone, id_number, people, address, residence;
    bool         special; /* of an agent: 特别授权 */
};
struct suit_plaintiff {
    struct bytes              at, name, address, registered, credit_code, type, ownership;
    const struct suit_person *head;
    const struct suit_service {
        struct bytes at, address, receiver, phone, email;
    } * service;
    struct suit_list agents; /* suit_person */
};
struct suit_guarantee {
    struct bytes at, mode, title;
    struct date  signed_on, demanded_on;
    uint64_t     months;      /* 0: the period was not agreed */
    struct money max;         /* 0: none */
    bool         in_contract; /* it is a clause of the loan contract */
};
struct suit_party {
    struct bytes at, role, kind, name, address, phone, id_number, people, employer, post, residence,
        credit_code, registered, type, ownership, service_address, e_service, label /* derived */,
        as_printed;            /* a number whose check digit fails on the document itself */
    bool is_contact_corrected; /* telephone or address for service: not as it was recorded */
    const struct suit_person    *head, *keeper; /* `operator` in JSON: who runs a shop */
    const struct suit_guarantee *guarantee;
    const struct suit_predecessor {
        struct bytes at, name, why;
        struct date  on;
    } * stands_for;
    /* A natural person, or a trader whose shop has no name: then name, number, people and address
     * are the operator's. */
    bool             is_person;
    struct suit_list things; /* suit_thing: what the party gave as security */
};
struct suit_contract {
    struct bytes at, title, no, place, method, bp;
    struct date  signed_on, from, to;
    struct money amount;
    bool         revolving;
    const struct suit_clauses {
        struct bytes at, rate, penalty, compound, acceleration, costs, service, guarantee;
        const struct suit_jurisdiction {
            struct bytes at, no, text;
        } * jurisdiction;
    } * clauses;
};
struct suit_thing {
    struct bytes at, owner, kind, object, registered;
    struct date  signed_on, fixed_on;
    struct money max;
};
struct suit_note {
    struct bytes at, no;
    struct date  drawn_on;
    struct money amount;
    const struct suit_paid {
        struct bytes at;
        struct money principal, interest;
    } * paid;
    const struct suit_claim_note  *claim;  /* the same note in claim.notes … */
    const struct suit_result_note *result; /* … and in result.notes */
};
/* In this order they stand in the evidence list. */
struct suit_exhibit {
    struct bytes             at, kind, about, source, id, check, called, proves, annex;
    struct bytes             timing, timing_tone; /* of fixing.h; older drafts lack the tone */
    struct date              on, happened_on, fixed_on;
    bool                     has_guarantee; /* the loan contract, where it contains one */
    bool                     is_made;       /* for the suit, from records */
    bool                     is_copy;       /* made smaller, of an original that is too large */
    uint64_t                 file /* 0: the first */, pages, number, first_page, last_page;
    const struct suit_party *party;  /* whom it is about; NULL: nobody, or no party */
    struct suit_list         things; /* suit_thing: which ones a paper on security is about */
};
struct suit_books { /* the bank's own figures of a note, where they differ, and why */
    struct bytes at, no, reason;
    struct date  as_of;
    struct money principal, interest, difference;
    bool         has_interest;
};
struct suit_facts {
    struct bytes                 at, form, court, mediation;
    struct date                  date, overdue_since, reminded_on;
    const struct suit_plaintiff *plaintiff;
    const struct suit_contract  *contract;
    const struct suit_claim     *claim;
    const struct suit_result    *result;
    struct suit_list             defendants /* suit_party */, collateral /* suit_thing */,
        notes /* suit_note */, evidence /* suit_exhibit, in the order of the evidence list */;
    struct suit_list books, earlier, annexes; /* suit_books; suit_earlier.h; the end of evidence */
    struct suit_list own_facts, own_claims, own_remarks; /* suit_word: what people have added */
    const struct suit_preserved {
        struct bytes at, court, case_no;
        struct date  on;
    } * preserved;
    const struct suit_preserve {
        struct bytes     at;
        struct suit_list property; /* suit_word */
    } * preserve;
    struct suit_list           supplement; /* suit_word: the answers to a court's request */
    const struct suit_derived *derived;    /* suit_claim.h */
};
struct suit_word {
    struct bytes at, text;
};
