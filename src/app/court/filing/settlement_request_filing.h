/* The plaintiff's request that the court issue a mediation statement (调解书). Only the newest
 * request counts. The judge either issues the statement or declines to mediate; no separate ruling
 * is needed. */
#pragma once
#include "app/court/filing/decoded_suit.h"
#include "litigation/case/requested_settlement_plan.h"
#include "litigation/case/settlement_request_replies.h"

enum settlement_stage {
    SETTLEMENT_STAGE_NONE, /* the case has no settlement request */
    SETTLEMENT_STAGE_OPEN, /* the judge can issue the mediation statement */
    /* The mediation statement is issued but not yet in force, so a defendant can still back out. */
    SETTLEMENT_STAGE_ISSUED,
    SETTLEMENT_STAGE_DECLINED, /* the judge has declined to mediate, and the case goes on */
    SETTLEMENT_STAGE_OVER,     /* the mediation statement is in force, or the case is over */
};
struct settlement_filing {
    enum settlement_stage            stage;
    struct filing_row                row;
    struct filing_content            content;
    /* False for a request that has only a document, without a structured plan. */
    bool                             has_plan;
    struct requested_settlement_plan plan;
};
void settlement_filing_fini(struct settlement_filing *s); /* Frees its contents. Use with DEFER. */

/* Finds the case's newest settlement request. Sets only out->stage and out->row, and so decrypts
 * nothing. */
enum gz_err settlement_filing_find_newest(const struct decoded_suit *c,
                                          struct settlement_filing  *out);
enum gz_err settlement_filing_load_newest_with_content(const struct decoded_suit *c,
                                                       struct settlement_filing  *out);

/* These two functions return the document of the settlement request, and the settlement agreement
 * among its evidence. They return NULL if there is none. */
const struct filed_document *settlement_filing_request_document(const struct settlement_filing *s);
const struct filed_evidence_item *settlement_filing_find_agreement_exhibit(
    const struct settlement_filing *s);

/* Whether the settlement request includes a payment plan, and the judge has not declined to
 * mediate. */
bool settlement_filing_offers_plan(const struct settlement_filing *s);

/* How the plaintiff has consented to the terms of a mediation statement (调解书). */
enum plaintiff_consent {
    /* The plaintiff has not consented to these terms. He must send a new settlement request, or
     * consent in court. */
    PLAINTIFF_NO_CONSENT,
    PLAINTIFF_BY_REQUEST, /* the terms are the same as in the plaintiff's own settlement request */
    PLAINTIFF_IN_COURT,   /* the clerk has entered the consent that the plaintiff gave in court */
};
/* Determines whether the plaintiff has consented to these settlement terms, in its own request or
 * in court. `s` must come from settlement_filing_load_newest_with_content, even if the case has no
 * settlement request. */
enum plaintiff_consent determine_plaintiff_settlement_consent(const struct settlement_filing *s,
                                                              const struct decoded_suit      *c,
                                                              const struct operative_part *terms);

/* Whether the current reply of the defendant at this position is a consent to the plaintiff's
 * settlement request. */
bool        party_has_accepted_settlement(const struct decoded_suit *c, int party_position);
/* Returns the position of the first remaining defendant who has not consented to the settlement
 * request, or 0 if all have. */
int         first_defendant_without_consent(const struct decoded_suit *c);
/* Appends a sentence on what the judge has to do about the settlement request, or nothing if there
 * is no task. */
enum gz_err settlement_filing_describe_judge_task(const struct decoded_suit *c, struct buf *out);
