/* Defines and parses the forms in which staff enter events that affect deadlines. An entry is a
 * JSON object of strings: `event`, the date `on`, the form's fields, and `reason`. Parties and
 * assets are stored by identifier, and choices by their Chinese label. */
#pragma once
#include <jansson.h>

#include "app/litigation/history/loan_history.h"
#include "base/buf.h"

#define ENTERED_BANK     "本行"
#define ENTERED_NO_ASSET "无"
enum { ENTERED_CHOICES_MAX = 12 };
enum { ENTERED_TEXT_MAX = 64, ENTERED_REASON_MAX = 500 /* in characters */, ENTERED_LIST_MAX = 60 };

struct manual_entry_form {
    const char *event, *title;
    /* The form's field names, separated by spaces. A name may be followed by `?` if the field is
     * optional, by `*` if the bank itself may be the party, and by `=` with a label for this
     * form. */
    const char *field_list;
    const char *help_text; /* explains the entry's effect to the user; may be NULL */
    /* Staff must attach a scan as proof, because a legal right depends on the event. */
    bool        needs_scan;
};
/* The forms, in the order in which their events occur in a suit. */
extern const struct manual_entry_form entered_forms[];
extern const size_t                   entered_forms_n;
/* Returns the form for entering this kind of event, or NULL if there is none. This includes the
 * special forms for waivers and reviews. */
const struct manual_entry_form       *manual_entry_form_of_event(const char *event);
/* Returns the form that asks a reviewer to confirm a sale or write-off, or NULL if this value of
 * loan.status needs no review. */
const struct manual_entry_form       *review_form_for_sale_or_write_off(struct bytes status);
extern const struct manual_entry_form typed_balance_form;
/* Returns what a manual entry asks a reviewer to record: a loan status, or the title of
 * typed_balance_form. NULL if the entry is of another kind. */
const char                           *manual_entry_requested_record(const json_t *entry);

/* The kinds of answer that a reviewer can give to a flagged discrepancy
 * (discrepancies_to_verify.h). Such an answer is stored as a manual entry, and can be revoked like
 * one. */
enum discrepancy_resolution_kind {
    REVIEW_NONE,
    REVIEW_PREFERS_MANUAL_ENTRY,
    REVIEW_VERIFIED,
    REVIEW_CONFIRMS_SHORTFALL
};
const struct manual_entry_form *manual_entry_form_to_resolve_discrepancy(
    enum discrepancy_resolution_kind review);
enum discrepancy_resolution_kind discrepancy_resolution_chosen_by_form(
    const struct manual_entry_form *form);

enum manual_entry_field_type {
    ENTERED_TEXT,
    ENTERED_DATE,
    ENTERED_HOUR,
    ENTERED_DAYS,
    ENTERED_MONEY,
    ENTERED_CHOICE,
    ENTERED_PARTY,
    ENTERED_LOAN_NOTE,
    ENTERED_ASSET
};
struct manual_entry_field {
    const char                  *key, *record_field, *label;
    enum manual_entry_field_type type;
    /* The value is a list of names, separated by the Chinese comma 、 */
    bool                         is_list;
    /* The field is informational; the deadline calculation ignores it. */
    bool                         is_informational;
    /* For a multiple-choice field: the options' labels, which end with NULL, and their codes. */
    const char *choice_labels[ENTERED_CHOICES_MAX + 1], *choice_codes[ENTERED_CHOICES_MAX];
};
extern const struct manual_entry_field entered_members[];
extern const size_t                    entered_members_n;

/* Returns the definition of the form field with this key, which must exist. */
const struct manual_entry_field *manual_entry_field_by_key(const char *key);

struct manual_form_field_spec {
    const struct manual_entry_field *definition;
    char                             label[64];
    bool                             is_optional, may_be_bank;
};
/* Parses the next field of a form's space-separated `field_list`, and advances *rest past it.
 * Returns false at the end of the list. */
bool manual_entry_form_next_field(struct bytes *rest, struct manual_form_field_spec *out);

/* Parses user input into a new entry. It accepts display names for parties and assets, and also
 * codes for choices. GZ_MALFORMED: *why says what is wrong. */
enum gz_err manual_entry_parse(const struct loan_history *history, const json_t *input,
                               json_t **out, struct buf *why);
/* Parses a stored manual entry, whose texts are not validated again. GZ_MALFORMED: the entry no
 * longer fits the loan, for example because a correction has removed its party. */
enum gz_err parse_stored_manual_entry(const struct loan_history *history, const json_t *stored,
                                      json_t **out, struct buf *why);
/* Parses user input that has only the fields `party` and `reason` into a new entry. The party's
 * name is converted to the party's identifier. */
enum gz_err manual_entry_parse_party_and_reason(const struct loan_history *history,
                                                const json_t *input, json_t **out, struct buf *why);
/* Copies the optional field "reason" from the user's input to the manual entry. */
enum gz_err manual_entry_parse_reason(const json_t *input, json_t *entry, struct buf *why);
/* Converts a parsed manual entry to an event of the loan's history. The event's strings are copied
 * into the pool. */
struct loan_event manual_entry_to_event(const json_t *entry, struct memory_pool *pool);
/* Returns a field's value as display text: a new reference, or NULL if the entry lacks it. */
json_t           *manual_entry_value_text(const struct loan_history *history, const json_t *entry,
                                          const struct manual_entry_field *m);
/* Returns a new array with the display names of all the loan's parties, notes or assets. */
json_t           *list_party_note_or_asset_names(const struct loan_history   *history,
                                                 enum manual_entry_field_type type);
/* Returns the display names of all the loan's parties, loan notes or assets, joined into one text
 * as a user would type the list. */
json_t           *join_party_note_or_asset_names(const struct loan_history   *history,
                                                 enum manual_entry_field_type type);
/* Returns a party's name, plus the end of its identity number if two parties share the name. */
json_t           *manual_entry_party_label(const struct loan_history *history, const char *key);
