/* Compares an imported loan with its stored records, if it has any. What is new becomes a record,
 * and what an import may change becomes a correction. The item's changes list both, and the
 * conflicts. */
#pragma once
#include <jansson.h>

#include "app/litigation/import/import_records.h"
#include "app/litigation/import/imported_loan.h"
#include "app/litigation/import/loan_grouping.h"

/* A note that the loan will have. */
struct revised_note {
    const char                  *number, *lent_on; /* in force after the import */
    struct imported_entry       *entry;            /* NULL: no row states it */
    const struct voucher_record *stored;           /* NULL: it is new */
    const char                  *first_due_on;     /* NULL unless its row concerns an extension */
};
struct loan_revision {
    struct imported_loan    *loan;
    struct import_item      *item;
    const struct loan_facts *stored;
    const json_t            *edits; /* staff's, on the suit's page (suit_manual_edits.h) */
    struct import_records   *records;

    const char *unnumbered;  /* what stands for the number of a note that has none */
    bool        is_outdated; /* a later balance than the sheet's is stored */
    bool       *is_matched;  /* for each stored record: an entry has been compared with it */
    struct {
        struct revised_note *all; /* those of loan->notes come first */
        size_t               n;
    } notes;
};
/* The caller sets the first five members. Whatever refuses the loan is a fault of its rows. */
enum gz_err loan_revision_make(struct loan_revision *r, const struct loan_group *group);

/* --- for its parts, which have files of their own --------------------------------------------- */

enum gz_err loan_revision_of_terms(struct loan_revision *r);
/* Keeps an extended note's maturity out of the contract's term. `contract` may be NULL. */
void loan_revision_keep_agreed_term(struct loan_revision *r, const struct voucher_record *contract);
enum gz_err loan_revision_of_parties(struct loan_revision *r);
enum gz_err loan_revision_of_repayments(struct loan_revision *r);
enum gz_err loan_revision_of_scans(struct loan_revision *r, const struct loan_group *group);

/* Returns the next stored record of the kind that is current and not yet matched, newest first. */
const struct voucher_record *loan_revision_next(const struct loan_revision *r, const char *kind,
                                                const struct voucher_record *after);
#define UNMATCHED_EACH(s, r, kind)                                                                 \
    for (const struct voucher_record *(s) = loan_revision_next(r, kind, NULL); (s) != NULL;        \
         (s) = loan_revision_next(r, kind, s))
void        loan_revision_match(struct loan_revision *r, const struct voucher_record *s);
/* Returns a stored value in force, or "". Of a time it returns the day. */
const char *loan_revision_text(const struct loan_revision *r, const struct voucher_record *s,
                               const char *field);
/* Whether a stored value is this text, or was before somebody corrected it. */
bool        loan_revision_has_or_had(const struct loan_revision *r, const struct voucher_record *s,
                                     const char *field, const char *text);
/* Gives the entry the number of its note, and returns that note. Without one it notes a fault. */
const struct revised_note *loan_revision_find_note(struct loan_revision  *r,
                                                   struct imported_entry *e);
bool loan_revision_is_of_note(const struct loan_revision *r, const struct voucher_record *s,
                              const char *number);
/* Returns the note's stored balance of the latest day, or NULL. */
const struct voucher_record *loan_revision_newest_balance(const struct loan_revision *r,
                                                          const struct revised_note  *note);
/* Returns how the preview names a field of the entry. */
const char *loan_revision_label(const struct loan_revision *r, const struct imported_entry *e,
                                const char *field);
/* `summary` is what the preview shows of the new record. */
enum gz_err loan_revision_add(struct loan_revision *r, const struct imported_entry *e,
                              const char *summary);
/* Only the second marks the record as matched. */
enum gz_err loan_revision_compare_values(struct loan_revision *r, const struct imported_entry *e,
                                         const struct voucher_record *s);
enum gz_err loan_revision_compare(struct loan_revision *r, const struct imported_entry *e,
                                  const struct voucher_record *s);
