/* Records a file that a customer's phone has sealed to the court (app/kept_holder.h). */
#pragma once
#include "app/kept_holder.h"
#include "app/loan/loan_people.h"

enum { KEPT_PER_PERSON_MAX = 50 }; /* in one loan */

/* The key in the court's rules, as the bank has last read them. GZ_MISSING: they name none. */
enum gz_err kept_court_key(struct db *db, struct key *out);
bool        kept_is_of(const struct loan_facts *f, const struct loan_person *me,
                       const struct voucher_record *r);

struct keeping {
    const struct bank        *bank;
    struct db                *db;
    const struct loan_facts  *facts; /* with the unpublished records */
    const struct loan_person *me;
    const char               *title; /* may be "" */
    struct bytes              sealed;
    struct time               now;
};
/* The same sealed bytes are recorded once. Every refusal has a sentence in *why. */
enum gz_err keep_evidence(const struct keeping *k, struct buf *why);
