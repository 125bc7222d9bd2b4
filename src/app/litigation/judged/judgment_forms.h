/* The forms about a decided suit: its operative part, money received, and leads to debtors'
 * assets. */
#pragma once
#include <jansson.h>

#include "app/form/operative_part_form.h"
#include "app/litigation/judged/judgment_debt_summary.h"

enum { JUDGED_LINE_MAX = 500 /* characters in one text field */ };

/* The suit that a form is about. All fields are borrowed. */
struct decided_suit_context {
    const char                         *reference;
    const struct loan_history          *history;
    const struct judgment_debt_summary *debt;
    struct date                         today;
};

/* Each function below defines the fields of one input form. The form for a judgment's orders is
 * prefilled from the first available source: the court's data, the orders entered earlier, the
 * agreed repayment plan, a lower court's orders, or the bank's claim. */
void define_operative_part_form(struct form *form, const struct decided_suit_context *s);
void define_court_settlement_form(struct form *form, const struct decided_suit_context *s);
void define_money_received_form(struct form *form, const struct decided_suit_context *s);
void define_value_in_kind_form(struct form *form, const struct decided_suit_context *s);
void define_tip_on_debtor_assets_form(struct form *form, const struct decided_suit_context *s);
void define_reason_only_form(struct form *form, const struct decided_suit_context *s);
typedef void judgment_form_builder(struct form *form, const struct decided_suit_context *s);

/* Returns the fields that the form function `define_fields` defines, as a new JSON array for the
 * web UI. */
json_t     *judgment_form_fields_json(judgment_form_builder             *define_fields,
                                      const struct decided_suit_context *s);
/* Validates the submitted form and sets each value in `entry`. GZ_MALFORMED: *why names every
 * invalid field. */
enum gz_err judgment_form_read(judgment_form_builder             *define_fields,
                               const struct decided_suit_context *s, const json_t *submitted,
                               json_t *entry, struct buf *why);

/* Parses the form in which staff enter what a judgment or settlement orders, and returns those
 * orders. Also adds the field definitions to `form`. */
struct operative_part judgment_form_read_operative_part(struct form                       *form,
                                                        const struct decided_suit_context *s,
                                                        enum decision_document_kind document_kind,
                                                        struct memory_pool         *pool);
