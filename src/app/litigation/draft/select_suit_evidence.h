/* Selects a suit's evidence from the loan's records: which record proves what, and which records
 * need an exhibit because they have no file. */
#pragma once
#include <jansson.h>

#include "app/litigation/draft/generated_exhibit.h"
#include "app/litigation/screening_results.h"
#include "app/loan/loan_claim_calculation.h"
#include "document/font.h"
#include "litigation/memory_pool.h"

enum { EVIDENCE_LINKS_MAX = 400, EVIDENCE_EXHIBITS_MAX = 110 };

#define EVIDENCE_ABOUT_SUPPLEMENT "补充协议" /* the `subject` of a supplementary agreement */

struct suit_evidence_item {
    /* The kind of evidence, as in a suit's JSON: identity, contract, …. */
    const char  *kind;
    const char  *annex_kind;  /* the kind of annex (SUIT_ANNEXES); NULL for a main item */
    unsigned     file_number; /* which of the record's files is the evidence, from 1 */
    struct bytes subject, source_system;
    /* The evidence's title and what it proves, as typed by staff; may be empty. */
    struct bytes title, purpose;
    /* The record's evidence number. It is empty for a generated exhibit, which has its own id. */
    struct bytes id;
    const struct generated_exhibit *exhibit; /* NULL if the record's own file is used */
    bool is_smaller_copy; /* the exhibit is a smaller copy of the record's file */
};
struct suit_evidence_list {
    size_t                    n, exhibits_n;
    /* How many consent files have a broken signature or were left out. */
    size_t                    doubtful_consents_n;
    struct suit_evidence_item list[EVIDENCE_LINKS_MAX];
    struct generated_exhibit  exhibits[EVIDENCE_EXHIBITS_MAX];
    /* The buffers that each exhibit's cited_records points into. */
    struct buf                exhibit_citations[EVIDENCE_EXHIBITS_MAX];
    /* Owns the items' texts that come from the suit's JSON, such as the defendants' names. */
    struct memory_pool        labels;
};
/* Frees the selected evidence. Use with DEFER. */
void        suit_evidence_list_free(struct suit_evidence_list **l);
/* Starts a new exhibit that cites these records. The caller renders its PDF. */
enum gz_err suit_evidence_list_start_exhibit(struct suit_evidence_list *l,
                                             const struct loan_facts *f, const char *title,
                                             const struct voucher_record *const *records, size_t n,
                                             struct generated_exhibit **out);
bool        evidence_items_show_same_file(const struct suit_evidence_item *a,
                                          const struct suit_evidence_item *b);

/* Selects the evidence for a suit from the loan's records. `suit` must already have its fields
 * `claim` and `result`, and lists staff's manual additions and exclusions in `evidence`. An
 * exclusion without an id means a generated exhibit. Records that harm the bank's case cannot be
 * excluded. Missing evidence is reported later, by validation. Generated exhibits are rendered only
 * if the context has fonts, and are not recorded yet. */
enum gz_err evidence_select_for_suit(const struct litigation_context *l, const struct loan_facts *f,
                                     const struct loan_claim *claim, const json_t *suit,
                                     struct suit_evidence_list **out);
/* Replaces each evidence file of more than file_max bytes with a smaller generated copy. If no copy
 * can be made, the original stays and must be filed at the court's counter. Both cases are reported
 * in *findings. */
enum gz_err evidence_shrink_oversized_files(const struct litigation_context *litigation,
                                            const struct loan_facts *f, uint64_t file_max,
                                            struct suit_evidence_list *l,
                                            struct screening_results  *findings);
/* Adds a warning to *findings if a file that proves a customer's consent has a broken signature or
 * was left out of the evidence. */
enum gz_err evidence_warn_of_faulty_consent_files(const struct suit_evidence_list *l,
                                                  struct screening_results        *findings);
/* Verifies each item of the suit's evidence, and returns the list as new JSON, with the dates of
 * each event and of the courts' cosignature. The generated exhibits must already be recorded and
 * cosigned. `matter` is the loan's internal identifier. */
enum gz_err evidence_list_verify_and_build_json(const struct bank *bank, struct db *db,
                                                const char                      *matter,
                                                const struct suit_evidence_list *l, json_t **out);
/* Returns the list that drafting would build today if every file were intact, as new JSON. It reads
 * no file, so its page counts and the exhibits' numbers are placeholders. */
enum gz_err evidence_list_forecast_json(const struct litigation_context *litigation,
                                        const struct loan_facts         *f,
                                        const struct suit_evidence_list *l, struct date today,
                                        json_t **out);
