/* Defines and parses the forms in which staff enter events that affect deadlines. An entry is a
 * JSON object of strings: `event`, the date `on`, the form's fields, and `reason`. Parties and
 * assets are stored by identifier, and choices by their Chinese label. */
#pragma once
#include <jansson.h>

#include "base/bytes.h"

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
 * (history.h). Such an answer is stored as a manual entry, and can be revoked like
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

/* The forms in which staff add to a loan's property (case_property.h). Their
 * entries are no events, and change no period. */

/* Records store these words. */
#define AUCTION_SOLD_WORD "成交"
#define RANK_WAITING      "轮候"
#define EXTENT_WHOLE      "全部"
#define EXTENT_PART       "部分"
#define EXTENT_LABEL      "处置范围"
#define TERM_REASON_KEY   "term_reason"
#define TERM_REASON_LABEL "期限超过法定上限的理由"

enum {
    PROPERTY_FORM_VALUE,
    PROPERTY_FORM_OUTCOME,
    PROPERTY_FORM_RULING,
    PROPERTY_FORM_FIRST,
    PROPERTY_FORM_SAME,
    PROPERTY_FORM_APART,
    PROPERTY_FORMS
};
extern const struct manual_entry_form property_forms[PROPERTY_FORMS];
bool manual_entry_form_is_about_property(const struct manual_entry_form *form);

#define FEE_REFUND_IN_PART   "尚有余款待退"
#define REFUND_SUBJECT_KEY   "refund_of"
#define REFUND_SUBJECT_LABEL "退还的费用"
#define REFUND_OF_COURT_FEE  "受理费、保全费等"
#define REFUND_OF_OUTLAY     "执行中垫付的费用"
#define SUM_REASON_LABEL     "确认无误的理由"

/* The stored reason of a stay during which delay interest runs on. */
#define STAY_FOR_OTHER_REASON "其他原因"
