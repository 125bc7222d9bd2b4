/* 款项来源: the seizure, sale or 以物抵债 from which a court's payment comes. The payment takes its
 * thing, its payer and the day that ends its interest from there (history/settle/property_money.h),
 * and keeps a copy of them. If the case has such a measure, nothing is preselected and staff must
 * choose, because money that several may have paid is put on nobody by a guess. */
#pragma once
#include "app/form/input_form.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/state/history.h"

#define PAYMENT_SOURCE_OTHER "other" /* Records store it. */
#define ONE_LIMIT_NO         "不计入"

struct payment_source_form {
    const struct loan_history                 *history;
    struct date                                today;
    unsigned                                   kinds; /* PICK_SOURCES, PICK_IN_KIND or both */
    const struct form_field_display_condition *when;  /* of the payment being a court's, or NULL */
    const struct judgment_entry               *old;   /* the payment that is corrected, or NULL */
};
/* Declares `source`, `seized_on`, and what a new seizure or ruling needs. */
void payment_source_declare_fields(struct form *form, struct payment_source_form of);

/* Completes the payment's `entry`, which has the answers to those fields. If they tell of a new
 * seizure or ruling, *out_event is a new entry that must be recorded with the payment. */
enum gz_err payment_source_apply(struct payment_source_form of, const char *suit, json_t *entry,
                                 json_t **out_event, struct buf *why);
/* Whether the payment has its payer from its source's thing, so that no correction asks for him. */
bool payment_source_names_payer(const struct loan_history *h, const struct judgment_entry *e);
