/* The fields on the fees in the form of an operative part, at the court and at the bank. The court
 * states who bears what. The bank needs only what the defendants pay to it, its own share, and
 * which fees the decision covers (litigation/judged/fee_account.h). */
#pragma once
#include "app/form/input_form.h"
#include "litigation/judged/decision_reading.h"

/* Both lists end with {0}. */
extern const struct form_field fee_fields_of_bank[];
const struct form_field       *fee_fields_of_court(enum decision_document_kind kind);

/* Completes *p, which has the form's plain members, and adds an error to each field that does not
 * fit the others. */
void fee_fields_read(struct form *form, struct operative_part *p);

/* What the bank knows of its fees besides the paper. */
struct advanced_fees {
    int64_t outlays;        /* paid by the decision's day */
    bool    is_case_shared; /* The paper's fees are those of several loans. */
};
/* Adds to *p, a copy of the reading's part, what the paper implies. `bank` is NULL at the court. */
void fee_fields_propose(const struct decision_reading *reading, const struct advanced_fees *bank,
                        struct operative_part *p);
/* Adds the fees of a judgment that puts them on the defendants and names no payee. */
void fee_fields_propose_in_full(struct advanced_fees bank, json_t *answers);
/* Adds to *p what the court's own part implies for the bank's fields. */
void fee_fields_adopt(struct operative_part *p);
/* Whether the paper allows the typed value of this field, although `read` has another. */
bool fee_fields_may_differ(const struct decision_reading *reading, const char *key,
                           struct reading_value value, const struct operative_part *typed,
                           const struct operative_part *read);
