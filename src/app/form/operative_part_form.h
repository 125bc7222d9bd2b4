/* The input form for what a judgment or settlement orders (its operative part, 判项). Both judges
 * and the bank's officers use it. The fields about one party are `liable.N`, `max.N` and
 * `max_principal.N`, where N is the party's position among the suit's participants. */
#pragma once
#include "app/form/input_form.h"
#include "litigation/judged/operative_part.h"

enum {
    OPERATIVE_OTHER_MAX =
        2000 /* The most characters in the free text for a decision's other orders. */
};
/* The answers of `other_claims`. */
#define REST_DISMISSED     "驳回"
#define REST_NOT_DISMISSED "无"

struct operative_part_form_defendant {
    int            party_position;
    const char    *name, *key;
    /* The liability for which this defendant was sued. With LIABLE_UNNAMED, the form offers every
     * kind. */
    enum liability sued_as;
};

/* The inputs from which the form for a decision's operative part is built. All pointers are
 * borrowed. */
struct operative_part_form {
    enum decision_document_kind document_kind;
    int32_t                     decided_on;
    /* The number of days in a year for calculating interest, unless the user enters another. */
    int                         day_base;
    /* True if the form may offer further interest at the loan contract's rates. */
    bool                        has_contract_rates;
    /* Without those, the rate of an imported case's ledger can stand for the penalty rate. This
     * sentence says so. NULL: there is no such rate. */
    const char                 *ledger_rate_advice;
    /* Extra form fields for the court fee, shown after the awarded sums. They must include the key
     * `fee`, and may include `fee_total` and `fee_to_bank`. Without the last, all of
     * `fee` is paid to the plaintiff. */
    const struct form_field    *fee_fields;
    const struct form_field    *last_fields; /* may be NULL; the caller reads their answers */
    const char                 *other_hint;
    const json_t               *initial_values; /* the fields' initial values, by key */
    struct {
        struct operative_part_form_defendant *all;
        size_t                                n;
    } defendants;
    struct collateral_names collateral; /* The form has the field `priority.N` for each. */
};

/* Adds the fields for a decision's operative part to the form (form_declare_and_read_field). The
 * caller may add more. */
void operative_part_form_declare_fields(struct form *form, const struct operative_part_form *f);
/* Builds the judgment's orders from the form's values; call it after
 * operative_part_form_declare_fields. Contradictory fields are added to form->errors. The result is
 * valid only if form_finish_and_report_errors succeeds, and borrows from the form and the pool. */
struct operative_part operative_part_form_read(struct form                      *form,
                                               const struct operative_part_form *f,
                                               struct memory_pool               *pool);

/* Converts an operative part back to the form's answers, as the inverse of
 * operative_part_form_read. Returns a new object, or NULL if out of memory. */
json_t *operative_part_form_answers(const struct operative_part *p);
/* These functions write initial values into `answers`, replacing any that are there. */
void    operative_part_form_prefill_interest(struct interest_periods list, json_t *answers);
void operative_part_form_prefill_party_liability(const struct liable_party *party, json_t *answers);
void operative_part_form_prefill_priorities(struct collateral_priorities list, json_t *answers);
/* Adds the answers about the orders beside the payment, unless `answers` has them. */
enum gz_err operative_part_form_prefill_ancillary(const struct operative_part *p, json_t *answers);

/* The key of a form field that concerns one party, such as "liable.2". */
struct party_form_field_key {
    char key[40];
} operative_part_form_key(const char *name, int party_position);
