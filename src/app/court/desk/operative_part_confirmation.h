/* A judge confirms the operative part (判项) of a judgment or mediation statement. It is stored as
 * the docket entry `operative`, and as a court.decision record on the chain. Reading a PDF is slow,
 * so the judge's form is validated before the transaction:
 * 1. decision_document_load_from_case, or decision_document_from_pdf for a new decision
 * 2. operative_part_validate
 * 3. operative_part_store_and_commit, or operative_part_store in the new decision's transaction */
#pragma once
#include "app/court/desk/paper_check.h"
#include "app/court/filing/confirmed_operative_part.h"

/* The judgment or mediation statement (调解书) whose operative part is being confirmed. */
struct decision_document {
    enum decision_document_kind kind;
    struct date                 decided_on;
    bool replaces_operative_part; /* an operative part is already confirmed for this decision */
    /* The decision is an unsealed draft: its text is not compared with the operative part, and the
     * judge need not give a reason. */
    bool is_draft;
    char sm3[2 * HASH_SIZE + 1];              /* the PDF's hash in hex; "": there is no PDF */
    struct buf                 text;          /* the PDF's text; empty for an unreadable PDF */
    bool                       is_recognised; /* The text comes from a scan. */
    /* All papers that give the orders, and the part that a changed judgment replaces. */
    struct standing_papers     papers;
    struct case_operative_part first;
    struct memory_pool         pool;
};
/* Frees its contents. Use with DEFER. */
void        decision_document_fini(struct decision_document *p);
/* Loads the case's current decision and the text of its PDF. *out starts as {0}. For an appellate
 * decision, `wanted` says whether it is a judgment or a mediation statement, because the docket
 * does not; DECIDED_BY_UNKNOWN keeps the kind that was last confirmed. GZ_CONFLICT, with a message
 * in *why: the case has no decision to confirm. */
enum gz_err decision_document_load_from_case(const struct decoded_suit  *c,
                                             enum decision_document_kind wanted,
                                             struct decision_document *out, struct buf *why);
/* Describes a decision that is not in the docket yet, and extracts the text of its PDF. `pdf` may
 * be empty. *out starts as {0}. */
enum gz_err decision_document_from_pdf(enum decision_document_kind kind, struct date on,
                                       struct bytes pdf, struct decision_document *out);

/* The form for confirming an operative part. It is filled from the draft if the paper has its text,
 * and otherwise as paper_form_propose says. */
struct prefilled_operative_part_form {
    json_t *fields;     /* an array of ActField */
    json_t *paper_form; /* a PaperForm */
    json_t *deduction;  /* a DeductionQuestion; NULL if nothing is asked */
};
/* Frees its contents. Use with DEFER. */
void        prefilled_operative_form_fini(struct prefilled_operative_part_form *o);
enum gz_err prefilled_operative_form_build(const struct case_with_defendants    *c,
                                           const struct decision_document       *decision,
                                           struct prefilled_operative_part_form *out);
/* Compares the form's present answers with the paper, and stores nothing. *out is a PaperCheck. */
enum gz_err operative_part_compare(const struct case_with_defendants *c,
                                   const struct decision_document *decision, const json_t *answers,
                                   json_t **out);

/* An operative part that has passed validation and is ready to be stored. */
struct validated_operative_part {
    struct operative_part part;
    /* The docket entry's remark: why the operative part is corrected, or why another judge confirms
     * it. */
    const char           *remark;
    uint64_t              version; /* the suit's change counter when the form was validated */
    struct paper_check    check;
    struct form           form;
    struct memory_pool    pool;
};
/* Frees its contents. Use with DEFER. */
void        validated_operative_part_fini(struct validated_operative_part *p);
/* Validates the operative part that the judge has entered, and compares it with the paper. *out
 * starts as {0}. GZ_DENIED: the user is not a judge. GZ_MALFORMED: *why names the invalid fields,
 * or the reasons and answers that are missing. */
enum gz_err operative_part_validate(const struct case_with_defendants *court_case,
                                    const struct decision_document *decision, const json_t *answers,
                                    struct validated_operative_part *out, struct buf *why);
/* Stores the confirmed orders of a decision: as a record for the chain, and as a docket entry in
 * `suit`, the case's database row. Call inside a transaction, and afterwards wake the thread that
 * sends records to the chain. */
enum gz_err operative_part_store(const struct decoded_suit             *c,
                                 const struct validated_operative_part *p, struct filing_row *suit);
/* Stores the operative part and its docket entry in a new transaction. GZ_CONFLICT, with a message
 * in *why: the case has changed since the part was validated. */
enum gz_err operative_part_store_and_commit(const struct court_staff_context      *d,
                                            struct bytes                           reference,
                                            const struct validated_operative_part *p,
                                            struct filing_row *out, struct buf *why);

#define OPERATIVE_OUTDATED "本案在打开后已有变更：请查看最新情况后再确认判项"
