/* Which entry (case.event) holds which values of an imported case. The one table serves to write
 * the entries, to read them back and to correct them. */
#pragma once
#include "app/litigation/import/imported_case.h"
#include "document/imported_record.h"

/* In the order in which they happen. */
enum imported_step {
    IMPORTED_FILING,
    IMPORTED_ACCEPTANCE,
    IMPORTED_DECISION,
    IMPORTED_APPEAL,
    IMPORTED_APPEAL_RESULT,
    IMPORTED_EFFECT,
    IMPORTED_HEARING, /* the one to come, which may be the appeal's */
    IMPORTED_APPLICATION,
    IMPORTED_ENFORCEMENT_NUMBER,
    IMPORTED_ENFORCEMENT_END,
    IMPORTED_STEPS
};
#define SETTLEMENT_EVENT "settlement_served" /* stands for the decision's event after 调解 */

struct imported_field {
    const char *name; /* in the record; NULL ends a list */
    size_t      value;
};
extern const struct imported_step_shape {
    const char           *event;
    size_t                day; /* CASE_VALUES if no column has it */
    struct imported_field fields[3];
} imported_steps[IMPORTED_STEPS];
/* The day and the sums of a balance (case.judgment). */
extern const struct imported_field imported_steps_balance[];

/* The event of the step's entry in this case. */
const char    *imported_steps_event(const struct imported_case *c, enum imported_step step);
/* Whether the case's values show that this step has happened. */
bool           imported_steps_include(const struct imported_case *c, enum imported_step step);
/* The values that the step's entry has in this case, also in its event or its reason. */
case_value_set imported_steps_values(const struct imported_case *c, enum imported_step step);
