/* Tells a defendant the state of his challenge to jurisdiction, and which of the court's rulings he
 * may read. */
#pragma once
#include "app/court/party/case_with_defendants.h"
#include "litigation/case/jurisdiction_dispute_status.h"

/* A defendant's challenge of jurisdiction. It may exist as a docket entry, as a document that the
 * clerk has not forwarded yet, or as both entry and document. */
struct case_jurisdiction_challenge {
    struct jurisdiction_challenge    challenge;
    const struct submitted_document *document; /* the defendant's written challenge, or NULL */
    /* The ruling, withdrawal or transfer that has ended the challenge, or NULL. */
    const struct docket_entry       *closing_entry;
    bool                             is_pending;
};
/* Finds the challenge of jurisdiction by the defendant at position `party_position`, and returns
 * false if there is none. Position 0 finds a challenge whose author the court has not named. */
bool case_jurisdiction_challenge_find(const struct case_with_defendants *c, int party_position,
                                      struct case_jurisdiction_challenge *out);

/* Whether the docket entry holds the PDF of a ruling that has reached the defendant, or of the
 * decision on one of his requests. */
bool entry_has_ruling_pdf_for_party(const struct case_with_defendants *c,
                                    const struct case_defendant *d, const struct docket_entry *e);

/* Returns the docket entry that announces the judge's decision on a defendant's request. Returns
 * NULL if there is none, as in older dockets. */
const struct docket_entry *find_decision_on_defendant_request(const struct case_with_defendants *c,
                                                              int     party_position,
                                                              int64_t document_number);
/* Returns the rulings that the defendant may read, newest first, as a new JSON array (`Ruling` in
 * data/api/pages/party/suit.json). */
json_t                    *rulings_for_defendant_json(const struct case_with_defendants *c,
                                                      const struct case_defendant       *d);
/* Returns the state of the defendant's challenge of jurisdiction: "pending" until a ruling on it
 * has reached him, then "ruled"; "withdrawn"; or "closed" if it has ended in another way. Returns
 * NULL if he has made no challenge. */
const char                *party_jurisdiction_challenge_state(const struct case_with_defendants *c,
                                                              const struct case_defendant       *d);
