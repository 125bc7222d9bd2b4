/* Builds the checklist with which a clerk reviews a filing. Each row shows a field and the result
 * of its automatic check, with a reason for returning the filing if the check failed. Formats and
 * consistency are checked here; the caller supplies the comparisons with the evidence. */
#pragma once
#include "app/court/evidence/evidence_verification_results.h"
#include "app/court/filing_content.h"

struct filing_review_input {
    const struct filing_content   *filing; /* the filing, with its supplements */
    const struct evidence_results *results;
    const json_t *acceptance_rules; /* the court's rules for accepting filings, as JSON */
    /* After a restore from backup: existing cases in the court's case management system that may be
     * duplicates of this suit. */
    const json_t *similar_cases;
    /* The result of checking the last supplement against the court's request; may be NULL. */
    const json_t *supplement_result;
    const json_t *comparisons; /* comparisons with the evidence and other suits, or NULL */
    struct date   today;
};

enum checklist_row_severity { POINT_UNCHECKED, POINT_OK, POINT_WAIT, POINT_WARN, POINT_BAD };
enum checklist_row_result { POINT_NOT_COMPARED, POINT_MATCHES, POINT_DIFFERS };

/* One row of the clerk's checklist for a filing. Absent strings are NULL. */
struct checklist_row {
    const char *group, *label, *value, *message;
    const char *json_pointer;  /* the JSON pointer to the filing's field that this row is about */
    const char *reason;        /* the reason code for sending the filing back */
    const char *role;          /* the party's role, if the row is about a party */
    const char *compared_with; /* what the value was compared with */
    const char *left_to_check; /* what the clerk must still check, if `message` does not state it */
    const json_t *compared;    /* the JSON result of the comparison that this row shows, or NULL */
    enum checklist_row_severity severity;
    /* Whether the value matches its source. POINT_NOT_COMPARED: only its presence or format was
     * checked. */
    enum checklist_row_result   result;
    bool is_routine; /* What is left to check is the same in every suit that has this row. */
};
struct review_checklist {
    struct checklist_row *all;
    size_t                n;
    struct memory_pool    pool;
};
void review_checklist_fini(struct review_checklist *p); /* Frees its contents. Use with DEFER. */

/* Builds the clerk's checklist, with one row for each reviewed field of the filing. Rows that need
 * attention have the severity `warn` or `bad`. *out borrows from the input. */
enum gz_err review_checklist_build(const struct filing_review_input *in,
                                   struct review_checklist          *out);
/* Builds the list of the program's checks on a filing: which value was compared with which source,
 * and with what result. */
enum gz_err automatic_check_results_build(const struct filing_review_input *in,
                                          struct review_checklist          *out);
/* These two functions encode the clerk's checklist and the list of checks for the web UI. They
 * return a new reference, or NULL if out of memory. */
json_t     *review_checklist_json(const struct review_checklist *points);
json_t     *automatic_check_results_json(const struct review_checklist *checks);

const char *checklist_row_severity_name(enum checklist_row_severity severity);
/* These two functions tell whether a clerk must look at a row of his checklist, or at one JSON
 * result of comparing the complaint with its evidence. */
bool        checklist_row_needs_attention(const struct checklist_row *point);
bool        evidence_comparison_needs_attention(const json_t *check);
/* Returns the code's Chinese label in the acceptance rules, or else the code itself. */
const char *label_of_code_in_acceptance_rules(const json_t *policy, const char *code);
/* Writes a party's Chinese label: its role, followed by its ordinal number if several parties have
 * that role, as in 被告一 (first defendant). */
void        format_party_role_label(const char *role, size_t ordinal, size_t count, char *out,
                                    size_t size);
