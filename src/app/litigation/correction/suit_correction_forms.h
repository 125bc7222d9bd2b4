/* Defines the forms with which staff correct a suit, and formats their values for display. One
 * definition serves both to show a form and to parse its input. */
#pragma once
#include <jansson.h>

#include "app/form/input_form.h"

enum { CORRECTION_FIELDS_MAX = 12, CORRECTION_FILES_MAX = 10 };

struct correction_form {
    const char       *key, *event, *name, *explanation;
    struct form_field fields[CORRECTION_FIELDS_MAX + 1];
};

/* A single fact of a defendant, or of the suit itself, that has its own 更正 (correct) button on
 * the page. */
struct correctable_party_or_suit_field {
    const char               *suit_field, *label;
    /* The kinds of defendant to which this fact applies, separated by spaces. */
    const char               *party_kinds;
    const char               *record_field; /* the fact's field in a loan.party record, or NULL */
    /* The category under which the correction history lists this fact, such as "address"
     * (correction_history.h). */
    const char               *history_category;
    enum form_type            type;
    const struct form_choice *choices;
};
extern const struct correctable_party_or_suit_field party_facts[];
extern const size_t                                 party_facts_n;
bool party_fact_applies_to_party_kind(const struct correctable_party_or_suit_field *f,
                                      const char                                   *party_kind);
/* Look up the definition of a field that staff may correct, by its name in the suit's JSON or in
 * the party's record. The result is NULL if there is none. `party_kind` is the kind of defendant,
 * or empty for a field of the suit itself. */
const struct correctable_party_or_suit_field *party_fact_find_by_suit_field(const char *party_kind,
                                                                            const char *suit_field);
const struct correctable_party_or_suit_field *party_fact_find_by_record_field(
    const char *party_kind, struct bytes field);
/* Returns the row of the official complaint form that describes this kind of defendant: "A4" for a
 * person, else "A5". */
const char *complaint_form_row_for_party_kind(const char *kind);

/* A part of the complaint to which staff may add their own sentences. */
struct complaint_custom_section {
    const char *key, *suit_field, *name;
    /* This section's row in the official complaint form, in the current and in the 2024 version. */
    const char *form_row, *form_row_2024;
};
enum { OWN_PARTS = 3 };
extern const struct complaint_custom_section own_parts[OWN_PARTS];
const struct complaint_custom_section       *complaint_custom_section_find(
    const char *key); /* Returns NULL if no section has this key. */
const char *complaint_custom_section_form_row(const struct complaint_custom_section *p,
                                              const json_t                          *suit);

/* Copies the correction form named `key` to *out; returns false if there is none. For the generic
 * single-field form, named "fact", the argument `fact` says which field is corrected. */
bool correction_form_get(const char *key, const struct correctable_party_or_suit_field *fact,
                         struct correction_form *out);
/* The papers of a case that came from a ledger may be in an archive, and no complaint is to be
 * written. So for a loan that has a ledger, this makes the terms optional that only one needs. */
struct loan_facts;
void    correction_form_fit_to_loan(struct correction_form *form, const struct loan_facts *f);
/* Returns a stored value as a user would type it, or "" if value is NULL. A new reference. */
json_t *correction_field_display_text(const struct form_field *f, const json_t *value);
/* Returns the object's values for this form as "label：value；…". A new reference. */
json_t *correction_form_display_text(const char *key, const json_t *object);
/* Returns the name of a kind of evidence, such as "催收记录", followed in brackets by the party
 * that it concerns. A new reference. */
json_t *evidence_display_name(const char *kind, const char *about);
/* Whether evidence of this kind must name the defendant whom it is about. */
bool    evidence_kind_is_of_party(const char *kind);
