/* What was found about a suit. The kinds of findings are in litigation/finding.h. */
#pragma once
#include <jansson.h>

#include "litigation/finding.h"
#include "litigation/pool.h"

enum { DECISION_MAX = 400 }; /* bytes of a person's reason */

struct suit_finding {
    enum finding       id;
    enum finding_level level;
    bool               can_decide; /* a person's reason makes it a notice */
    const char        *place, *title, *reason, *effect, *remedy;
    const char        *words;    /* reason and remedy in one line */
    const char        *decision; /* a person's reason to go on; NULL: nobody has given one */

    /* What it is about. A text is "" and a list is NULL where the finding does not say. */
    const char *note, *guarantor, *lacks, *evidence_kind, *evidence_about, *evidence_id;
    const char *party;   /* the name of the defendant whom `reason` names */
    json_t     *records; /* owned; their ids */
    json_t     *values;  /* owned; of a conflict, each {"value","source"} */

    json_t *kept; /* owned; the row as a draft has stored it, or NULL */
};

struct suit_findings {
    struct suit_finding *all; /* for POOL_EACH; adding a finding may move them */
    size_t               n;
    size_t               stops, warnings; /* what was put right by itself is neither */
    bool                 is_checked;      /* the rules for the papers have run */
    struct pool          pool;            /* holds the texts */
};
void suit_findings_fini(struct suit_findings *f); /* for DEFER; wipes */

/* `fill` is passed to finding_say. */
enum gz_err suit_findings_add(struct suit_findings *f, enum finding id, const struct bytes *fill);
/* Adds one with the caller's sentences. If `remedy` is NULL, the table's is used. */
enum gz_err suit_findings_add_said(struct suit_findings *f, enum finding id, struct bytes reason,
                                   const char *remedy);
/* Adds a row that a draft has stored. Older drafts stored only code and words. GZ_CORRUPT: the
 * code is unknown. */
enum gz_err suit_findings_add_kept(struct suit_findings *f, json_t *row);

/* The finding that was just added, so that the caller can say what it is about. */
struct suit_finding       *suit_findings_last(const struct suit_findings *f);
/* The first of that kind; NULL: there is none. */
const struct suit_finding *suit_findings_find(const struct suit_findings *f, enum finding id);

/* If this finding of the list is a stop, it becomes a notice. */
void suit_findings_soften(struct suit_findings *f, struct suit_finding *one);
/* Records the reason and softens the finding, if a person may decide it and has not yet. A reason
 * that is NULL, blank or too long changes nothing. */
void suit_finding_decide(struct suit_findings *f, struct suit_finding *one, const char *reason);
/* The same for each finding, with reasons by code: {"balance": "…"}, or NULL. */
void suit_findings_decide(struct suit_findings *f, const json_t *reasons);

/* As they are stored and sent. Both return a new reference, or NULL if memory ran out. */
json_t *suit_finding_json(const struct suit_finding *one);
json_t *suit_findings_json(const struct suit_findings *f);
