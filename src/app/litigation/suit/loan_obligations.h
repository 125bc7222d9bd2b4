/* Who owes a loan, on which grounds, and what secures it. This belongs to the loan: a suit only
 * selects from it (suit_selection.h), and letters and deadlines use all of it. compose_suit.h
 * merges the sources from which it is decoded. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "base/date.h"
#include "litigation/loan_event.h"
#include "litigation/security_wording.h"

/* An absent text is "" throughout. */
struct loan_person {
    json_t     *details;      /* identity and addresses, as a suit's defendant has them; borrowed */
    const char *key;          /* the credit code or identity number, or else the name */
    const char *ledger_key;   /* how an imported ledger named him, whatever staff corrected later */
    json_t     *former_keys;  /* the keys that edits have replaced; borrowed, or NULL */
    const char *name, *label; /* the label tells namesakes apart */
    const char *omitted_because;
    bool        is_omitted;  /* staff have chosen not to sue him */
    bool        is_mistaken; /* he is omitted because he never signed */
    /* The contract names him as its borrower, and nothing describes him well enough for a suit. */
    bool        is_only_in_contract;
};

/* In the order of how much they ask of a person. */
enum obligation_ground { GROUND_BORROWER, GROUND_GUARANTOR, GROUND_PROVIDER, GROUNDS };
extern const char *const loan_obligations_roles[GROUNDS]; /* as a suit's JSON names the grounds */
extern const char *const loan_obligations_labels[GROUNDS];

struct guarantee_terms {
    json_t                               *json; /* borrowed; NULL: nothing is known */
    const json_t                         *title;
    enum loan_event_multiple_choice_value mode;
    bool                                  has_months, has_max, is_per_instalment;
    bool                                  is_whole; /* a complaint can state the terms */
    int                                   months;   /* 0: none were agreed */
    int64_t                               max_fen;
    struct date                           demanded_on;
};
struct loan_obligation {
    const struct loan_person *person;
    enum obligation_ground    ground;
    bool                      is_inherited; /* he has it as a successor, and did not sign it */
    const struct loan_person *predecessor;  /* NULL if it is his own, or nothing knows the signer */
    struct guarantee_terms    guarantee;
};

enum security_state {
    SECURITY_CLAIMED,
    SECURITY_LEFT_OUT,    /* staff have taken it out of the suit; the bank keeps its right */
    SECURITY_UNDESCRIBED, /* a record only mentions it */
    SECURITY_REPLACED,    /* an earlier description, to which stored events may refer */
    SECURITY_MISTAKEN,    /* it was entered by mistake */
};
/* Collateral, or a guarantee that has no described guarantor. */
struct loan_security {
    enum loan_security_kind kind;
    enum security_state     state;
    json_t                 *details; /* as a suit's collateral has it; borrowed, or NULL */
    const char             *owners;  /* security_wording.h */
    const char             *object, *omitted_because;
    bool                    may_be_registered, is_in_contract;
};

struct loan_obligations {
    json_t *merged; /* owned: the suit's JSON, with every person and item of collateral */
    json_t *details_from_contract; /* owned: those of a person who is_only_in_contract */
    struct {
        struct loan_person *all;
        size_t              n;
    } persons;
    const struct loan_person *contracts_borrower; /* NULL without a contract */
    struct {
        struct loan_obligation *all; /* those of one person begin with the one that he signed */
        size_t                  n;
    } obligations;
    struct {
        struct loan_security *all;
        size_t                n;
    } securities;
    struct memory_pool pool;
};
void        loan_obligations_fini(struct loan_obligations *o); /* Use with DEFER. */
/* Decodes the "defendants" and "collateral" of `merged`, and adds what the records or the robots'
 * results (`collected`, or NULL) only mention. */
enum gz_err loan_obligations_decode(const struct loan_facts *f, const json_t *collected,
                                    json_t *merged, struct loan_obligations *out);

/* Decodes a defendant's "guarantee", which may be NULL. */
struct guarantee_terms        loan_obligations_decode_terms(json_t *json);
/* Decodes an item of a suit's "collateral", from which the result borrows. */
struct loan_security          loan_obligations_decode_collateral(json_t *item);
/* Returns the person's first obligation on this ground, or NULL. */
const struct loan_obligation *loan_obligations_find(const struct loan_obligations *o,
                                                    const struct loan_person      *p,
                                                    enum obligation_ground         ground);
/* Returns the ground that asks most of the person, or GROUNDS if he has none. */
enum obligation_ground        loan_obligations_main_ground(const struct loan_obligations *o,
                                                           const struct loan_person      *p);
/* Whether the person is dead or dissolved, and a successor who is not omitted takes his place.
 * LAW 民诉解释#64 */
bool loan_obligations_is_succeeded(const struct loan_obligations *o, const struct loan_person *p);
/* Whether the record is a current loan.party record of the person. */
bool loan_obligations_is_record_of(const struct loan_facts *f, const struct voucher_record *r,
                                   const struct loan_person *p);
bool loan_obligations_has_record(const struct loan_facts *f, const struct loan_person *p);
/* Returns the person whose current loan.party record this is, or NULL. */
const struct loan_person *loan_obligations_person_of_record(const struct loan_obligations *o,
                                                            const struct loan_facts       *f,
                                                            const struct voucher_record   *r);
