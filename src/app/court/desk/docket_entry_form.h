/* The forms for docket entries that clerks and judges make by hand: which entries exist, which
 * fields each needs, and how the input is validated. Uses neither the clock nor the database. */
#pragma once
#include "app/docket_decoding.h"
#include "app/form/input_form.h"
#include "base/buf.h"
#include "base/time.h"

enum {
    DOCKET_DAYS_MAX = 1200, /* the most days that a judgment may allow for payment */
    /* A hearing or deadline further ahead than this is taken as a typo in the year */
    DOCKET_AHEAD_DAYS_MAX = 3660,
    DOCKET_NUMBER_MAX = 9999, /* highest number of an asset or item of evidence */
    DOCKET_REASON_MAX = 200,  /* the most characters in the reason given for a docket entry */
};
enum docket_form_flag {
    FORM_JUDGE_ONLY = 1,         /* only a judge may make this docket entry */
    FORM_NEEDS_PDF = 2,          /* the docket entry requires an uploaded PDF */
    FORM_BEFORE_CASE_NUMBER = 4, /* the docket entry is also allowed before the case has a number */
    /* The docket entry is also allowed after the suit was refused or withdrawn */
    FORM_AFTER_CASE_ENDED = 8,
    FORM_DEFENDANT = 16 /* the docket entry must name a defendant or third party */
};
struct docket_entry_form {
    const char *code;
    /* The names of the form's required and optional fields, each list separated by spaces. */
    const char *required_fields, *optional_fields;
    const char *allowed_results;
    const char *prerequisite_codes; /* the docket must already have one of these codes; NULL: no
                                       condition */
    unsigned    flags;
};
/* Returns the form for this code, or NULL if staff cannot enter the code. */
const struct docket_entry_form *docket_form_for_code(const char *code);
/* Returns one of the fields that the forms can have, or NULL after the last. */
const struct form_field        *docket_form_field_at(size_t i);

/* The case to which a docket entry is being added. All pointers are borrowed. */
struct docket_form_case_context {
    const struct court_case_progress *progress;
    const json_t                     *parties_json; /* the case's participants */
    struct date                       today;
};
/* Returns a message that says why the case does not allow this entry now, or NULL if it does. */
const char *docket_form_blocking_reason(const struct docket_entry_form   *f,
                                        const struct court_case_progress *c);
/* Validates the form input for a docket entry that staff make by hand, and sets *fields to a new
 * JSON object with the entry's fields. Numbers may be given as strings, and an empty string counts
 * as absent. GZ_MALFORMED comes with a message in *why. */
enum gz_err docket_form_parse_input(const struct docket_entry_form        *f,
                                    const struct docket_form_case_context *c, const json_t *input,
                                    json_t **fields, struct buf *why);
/* Returns, as a new JSON array, the input forms for the docket entries that staff may make in the
 * case now. Forms with a flag in `excluded_flags`, or with a code outside the bit set
 * `allowed_codes`, are omitted. */
json_t     *docket_available_forms_json(const struct docket_form_case_context *c,
                                        unsigned excluded_flags, docket_code_set allowed_codes);
