/* What one defendant is told of a suit beside his stage: what the court has done, and those of the
 * bank's requests that the court has and passes on. An application for preservation or enforcement
 * and a ruling on one never are, since they would warn him. No clock, no store. It is JSON:
 *
 *   steps                 [{"code", "on", "at", "text"}]; at: of a hearing; text: null for a
 *                         decision that was not served on the defendant
 *   appealed_by           against the newest judgment: some of "me", "bank", "other"
 *   total                 what is claimed, by the last amendment that was granted
 *   amendments            [{"on", "before", "after", "is_granted", "parts"}]; after and parts are
 *                         null where the new claim stands in a PDF alone
 *   is_withdrawal_asked   and the court has not ruled on that
 *   preserved             [{"kind", "on", "until", "released_on"}]: of his own property */
#pragma once
#include "app/docket.h"
#include "app/litigation/suit/held_suit.h"

/* A request of the bank that the court has. */
struct party_request {
    const char      *kind;
    enum court_state state;
    struct date      received_on;
    const json_t    *line;
};
struct party_requests {
    struct party_request *all; /* oldest first */
    size_t                n;
};

/* All is borrowed. */
struct party_file {
    const json_t           *suit; /* what it says */
    const struct held_suit *held;
    struct party_requests   requests;
    uint64_t                his;    /* as of struct party_places */
    const struct docket    *docket; /* that of held */
};
/* Do filings of this kind belong among the requests? */
bool party_news_reads(const char *kind);

/* *out: a new reference. */
enum gz_err party_news_of(const struct party_file *f, const struct party_standing *at,
                          json_t **out);
