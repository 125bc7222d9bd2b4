/* What was found about a suit (litigation/finding.h), as rows of JSON for whoever shows it:
 * {"source","code","grade","who","can_decide"} for programs, {"level","place","title","reason",
 * "effect","remedy"} for people, and "words", which is reason and remedy in one line. */
#pragma once
#include <jansson.h>
#include <stdbool.h>

#include "litigation/finding.h"

enum { DECISION_MAX = 400 }; /* bytes of a person's reason */

struct suit_findings {
    json_t *list;            /* owned; NULL: none yet */
    size_t  stops, warnings; /* what was put right by itself is neither */
};
void suit_findings_fini(struct suit_findings *f); /* for DEFER */

/* fill: as of finding_say. */
enum gz_err suit_findings_add(struct suit_findings *f, enum finding id, const struct bytes *fill);
/* With sentences that were made where it was found. remedy NULL: the table's. */
enum gz_err suit_findings_add_said(struct suit_findings *f, enum finding id, struct bytes reason,
                                   const char *remedy);
/* Rows that a draft has kept, also one of an earlier version, which knew only code and words. */
enum gz_err suit_findings_add_kept(struct suit_findings *f, const json_t *rows);

/* Borrowed rows, to which members may be added. NULL: there is none. */
json_t *suit_findings_last(const struct suit_findings *f);
json_t *suit_findings_find(const struct suit_findings *f, enum finding id);

/* This row of the list, if it is a stop, becomes a notice. */
void suit_findings_soften(struct suit_findings *f, json_t *row);
/* reasons: {"balance": "…"}, or NULL. Each finding about which a person may decide, and has, is a
 * notice with the member "decision" afterwards. */
void suit_findings_decide(struct suit_findings *f, const json_t *reasons);

/* Of a row that was made here. */
enum finding       finding_of(const json_t *row);
enum finding_level finding_level_of(const json_t *row);
bool               finding_is(const json_t *row, enum finding id);
