/* A suit's data: the fields of its JSON object (docs/dev/documents.md) and derived values.
 * Documents (court_document_generator.h) and checks (suit_check_rules.h) read it. An absent text is
 * empty, an absent date has the year 0, and an absent object is NULL. In each struct, `at` is the
 * JSON pointer of its object. All memory is borrowed from an arena. Pure. */
#pragma once
#include "base/date.h"
#include "base/money.h"
#include "litigation/exhibit_kind.h"

struct suit_struct_array { /* an array of structs, whose type is noted where it is used */
    const void *first;
    size_t      n;
};

struct suit_person { /* a firm's head, a sole trader or a legal representative */
    struct bytes at, name, employer, post, phone, id_number, people, address, residence;
    bool         special; /* the representative has special powers (特别授权) */
};
struct suit_plaintiff {
    struct bytes              at, name, address, registered, credit_code, type, ownership;
    const struct suit_person *head;
    const struct suit_service {
        struct bytes at, address, receiver, phone, email, e_service;
    }                       *service;
    struct suit_struct_array agents; /* the plaintiff's litigation agents (suit_person) */
};
struct suit_guarantee {
    struct bytes at, mode, title;
    struct date  signed_on, demanded_on;
    uint64_t     months; /* the agreed guarantee period; 0: none was agreed */
    struct money max;    /* the guarantee's maximum amount; 0: there is none */
    bool         in_contract /* a clause of the loan contract */, lacks_max /* it has one */;
};
struct suit_party {
    struct bytes at, role, kind, name, address, phone, id_number, people, employer, post, residence,
        credit_code, registered, type, ownership, service_address, e_service,
        label /* name as documents print it */,
        as_printed /* a number whose check digit is wrong on the document itself */;
    bool is_contact_corrected; /* the phone or service address differs from the recorded one */
    const struct suit_person    *head, *shop_operator; /* who heads the firm, or runs the shop */
    const struct suit_guarantee *guarantee;
    const struct suit_predecessor {
        struct bytes                 at, name, why, role;
        struct date                  on;
        const struct suit_guarantee *guarantee; /* set if the successor has his own as well */
    }           *stands_for;
    struct bytes own_role, why; /* what a successor has signed himself; why a signer is omitted */
    bool         is_omitted, inherits_debt, inherits_guarantee;
    bool         is_person;          /* a natural person, or a shop without a trade name */
    struct suit_struct_array things; /* list of suit_collateral_item: the party's collateral */
};
struct suit_contract {
    struct bytes at, title, no, place, method, bp;
    struct date  signed_on, from, to;
    struct money amount;
    bool         revolving, lacks_day_base /* no record or setting states it */;
    const struct suit_clauses {
        struct bytes at, rate, penalty, compound, acceleration, costs, service, guarantee;
        const struct suit_jurisdiction {
            struct bytes at, no, text;
        } *jurisdiction;
    } *clauses;
};
struct suit_collateral_item {
    struct bytes at, owner, kind, object, registered, why, is_max /* only without `max` */;
    struct date  signed_on, fixed_on;
    struct money max;
    bool         in_contract, is_max_shared /* with the owner's things of the same terms */;
};
struct suit_note {
    struct bytes at, no;
    struct date  drawn_on, first_due_on /* if extended */, due_on /* before grace and rest days */;
    struct money amount, judged /* the principal that an earlier judgment has awarded */;
    bool         due_by_complaint; /* by this complaint, or by one served on `accelerated_on` */
    const struct suit_paid {
        struct bytes at;
        struct money principal, interest;
    }                             *paid;
    const struct suit_balance     *balance; /* NULL unless the note starts from the books */
    const struct suit_claim_note  *claim;   /* the note's input to the claim calculation */
    const struct suit_result_note *result;  /* the note's calculated amounts */
};
struct suit_exhibit {
    struct bytes at, kind, about, source, id, check, called, proves, annex;
    struct bytes timing, timing_tone; /* Label and UI colour for the exhibit's recording delay */
    struct date  on, happened_on, fixed_on;
    bool         has_guarantee; /* the exhibit is a loan contract with a guarantee clause */
    bool         is_made /* generated from the records */, is_copy /* of an oversized file */;
    uint64_t     file /* index among its record's files */, pages, number, first_page, last_page;
    const struct suit_party *party;  /* the defendant that the exhibit is about, or NULL */
    struct suit_struct_array things; /* the assets covered (suit_collateral_item) */
};
struct suit_facts {
    struct bytes                 at, form, court, mediation, basis /* as in loan_basis.h */;
    struct date                  date, overdue_since, reminded_on;
    const struct suit_plaintiff *plaintiff;
    const struct suit_contract  *contract;
    const struct suit_claim     *claim;
    const struct suit_result    *result;
    struct suit_struct_array     defendants /* suit_party */, collateral /* suit_collateral_item */;
    struct suit_struct_array     signers /* suit_party */, reserved /* suit_collateral_item */;
    struct suit_struct_array notes /* items are suit_note */, evidence /* items are suit_exhibit */;
    struct suit_struct_array books /* bank balances */, earlier, annexes, plan_differences;
    struct suit_struct_array own_facts, own_claims, own_remarks; /* text that staff wrote by hand */
    const struct suit_preserved {
        struct bytes at, court, case_no;
        struct date  on;
    } *preserved;
    const struct suit_preserve {
        struct bytes             at;
        struct suit_struct_array property; /* the assets to be frozen (suit_word items) */
    }                         *preserve;
    struct suit_struct_array   supplement; /* replies to the court's request for material */
    const struct suit_derived *derived;
    uint64_t                   wording; /* SUIT_WORDING when it was drafted, or 0 */
};
