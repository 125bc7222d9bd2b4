/* The parties of a loan's history. A number decides, and so does a label (party_label.h). A name
 * decides only if exactly one party has it. Each search returns the party's key, or NULL. */
#pragma once
#include "app/loan/loan_claim.h"
#include "litigation/loan_event.h"

struct loan_history;
struct history_party {
    const char       *key, *name; /* the key is an event's `party` */
    const char       *label;      /* what pages call him (party_label.h) */
    bool              is_guarantor;
    enum event_choice mode;        /* of his guarantee */
    int64_t           limit;       /* its maximum in fen; 0: none. The cache does not keep it */
    struct date       unproved_on; /* his last demand, if it is not known to have arrived */
    struct date       gone_on;     /* he died, or it was deregistered; set once a suit is decided */
    struct name_list  known_as;    /* his other and earlier names and numbers */
};
/* A record whose name fits several parties. It renews nobody's period. */
struct unclear_record {
    const char *record, *what, *name; /* its evidence number; the label of its kind */
    struct date on;
    bool        is_transfer; /* staff must enter it anew, since an entry takes no correction */
};

/* The party who has, or had, this number, label or name. */
const char *loan_history_party(const struct loan_history *h, struct bytes text);
/* The party with this number or key. If nobody has it, the one with this name. */
const char *loan_history_party_of(const struct loan_history *h, struct bytes number,
                                  struct bytes name);
/* The borrower of the contract. */
const char *loan_history_borrower(const struct loan_history *h);
/* The party of a notice, a repayment or a status. "": the record names nobody. */
const char *loan_history_party_of_record(const struct loan_history *h, const struct loan_facts *f,
                                         const struct voucher_record *r);

/* Sets the label of each party. Call it once all parties are known. */
void loan_history_label_parties(struct loan_history *h);
/* Sets `unclear` and `unclear_on`. Call it once the suits have their entries. */
void loan_history_find_unclear(struct loan_history *h, const struct loan_facts *f,
                               const struct loan_answer *a);
