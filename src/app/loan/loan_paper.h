/* The scans that were imported for a loan. Each is a record of its own, so that it can come with
 * the loan's sheet or at any time afterwards. A newer one with the same file name replaces it. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "app/loan/paper_name.h"

#define LOAN_PAPER_KIND "loan.paper"
/* The field `known_by`. An earlier release has left it empty. */
#define PAPER_KNOWN_BY_NAME "文件名"
#define PAPER_KNOWN_BY_LOOK "人工核对"
#define LOAN_PAPER_BINDING  "扫描件合订本" /* the title of an exhibit that joins several scans */

extern const char *const loan_paper_labels[LOAN_PAPERS]; /* as the field `paper` has them */
enum loan_paper          loan_paper_of_label(struct bytes label); /* or LOAN_PAPERS */

/* Returns what paper the record is, or LOAN_PAPERS if it is none, is replaced or needs a look. */
enum loan_paper loan_paper_in_force(const struct loan_facts *f, const struct voucher_record *r);
/* Whether it would be in force, but only a name that does not say so has made it that paper. */
bool            loan_paper_needs_look(const struct loan_facts *f, const struct voucher_record *r);
/* Whether a person has said at its import what it is. */
bool            loan_paper_is_assigned(const struct voucher_record *r);
/* What its file's name calls a paper of the kind LOAN_PAPER_OTHER. It may be empty. */
struct bytes    loan_paper_title(const struct loan_facts *f, const struct voucher_record *r);
bool            loan_paper_is_binding(const struct voucher_record *r);
/* Sorts the scans of one paper into the order of its pages. */
void            loan_paper_sort(const struct voucher_record **scans, size_t n);

/* Returns the next paper after the record `after`, which may be NULL, or NULL at the end. `number`
 * is the party's identity number or credit code, and empty for the contract and the notes. */
const struct voucher_record *loan_paper_next(const struct loan_facts *f, enum loan_paper paper,
                                             struct bytes                 number,
                                             const struct voucher_record *after);
#define LOAN_PAPER_EACH(r, f, paper, number)                                                       \
    for (const struct voucher_record *(r) = loan_paper_next(f, paper, number, NULL); (r) != NULL;  \
         (r) = loan_paper_next(f, paper, number, r))
enum { LOAN_PAPER_SCANS_MAX = 400 };
/* Lists those scans in the order of their pages. GZ_LIMIT: there are too many. */
enum gz_err loan_paper_list(const struct loan_facts *f, enum loan_paper paper, struct bytes number,
                            const struct voucher_record *scans[LOAN_PAPER_SCANS_MAX], size_t *n);
/* Whether a scan of the note leaves no need to print the note from the records. */
bool        loan_paper_replaces_printed_note(const struct loan_facts *f);
/* Returns true if `r` is a scanned document's record of the given kind, and no later record has
 * replaced it. */
bool        loan_paper_is_current_scan(const struct loan_facts *f, const struct voucher_record *r,
                                       const char *kind);
/* Returns the record whose first file is the contract, or its first page: the contract's own, an
 * imported scan, or else a recognised one. Without such a file it returns the contract's own
 * record, or NULL. */
const struct voucher_record *loan_paper_of_contract(const struct loan_facts *f);
