/* The forms about a decided suit: money received, and leads to debtors' assets. The form for the
 * operative part is in officer_form.h. */
#pragma once
#include <jansson.h>

#include "app/form/operative_part_form.h"
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/judged/judgment_debt_summary.h"

enum { JUDGED_LINE_MAX = 500 /* characters in one text field */ };

/* The suit that a form is about. All fields are borrowed. */
struct decided_suit_context {
    const char                         *reference;
    const struct loan_history          *history;
    const struct judgment_debt_summary *debt;
    struct date                         today;
    const struct bank                  *bank;
    struct db                          *db;
};
static inline struct decision_shelf decided_suit_shelf(const struct decided_suit_context *s)
{
    return (struct decision_shelf){paper_reader_of_store(s->bank, s->db), s->history, s->reference};
}

/* Returns the day of the decision whose orders staff would now enter. */
struct date decided_suit_day_of_entry(const struct decided_suit_context *s);

/* Each function below defines the fields of one input form. */
void define_money_received_form(struct form *form, const struct decided_suit_context *s);
void define_value_in_kind_form(struct form *form, const struct decided_suit_context *s);
void define_tip_on_debtor_assets_form(struct form *form, const struct decided_suit_context *s);
void define_reason_only_form(struct form *form, const struct decided_suit_context *s);
typedef void judgment_form_builder(struct form *form, const struct decided_suit_context *s);

/* Returns the fields that the form function `define_fields` defines, as a new JSON array for the
 * web UI. */
json_t     *judgment_form_fields_json(judgment_form_builder             *define_fields,
                                      const struct decided_suit_context *s);
/* Returns the fields for confirming a court's booked money. They are among those of
 * define_money_received_form, which reads the answers. */
json_t     *judgment_form_court_money_fields(const struct decided_suit_context *s,
                                             const struct received_payment     *booked);
/* Validates the submitted form and sets each value in `entry`. GZ_MALFORMED: *why names every
 * invalid field. */
enum gz_err judgment_form_read(judgment_form_builder             *define_fields,
                               const struct decided_suit_context *s, const json_t *submitted,
                               json_t *entry, struct buf *why);
