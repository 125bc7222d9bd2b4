/* The evidence of a suit, linked by itself from the loan's records: which record proves what, and
 * which records need an exhibit, since they have no file. */
#pragma once
#include <jansson.h>

#include "app/litigation/draft/exhibit.h"
#include "app/litigation/suit_findings.h"
#include "app/loan/loan_claim.h"
#include "document/font.h"
#include "litigation/pool.h"

enum { EVIDENCE_LINKS_MAX = 400, EVIDENCE_EXHIBITS_MAX = 110 };

struct evidence_link {
    const char           *kind;  /* as in a suit's JSON: identity, contract, … */
    const char           *annex; /* one of SUIT_ANNEXES; NULL: it is a main item */
    unsigned              file;  /* which original of the record, from 1 */
    struct bytes          about, source;
    struct bytes          called, proves; /* in the words of who added it; may be empty */
    struct bytes          id;             /* of the record; empty: its exhibit has it */
    const struct exhibit *exhibit;        /* NULL: the record has a file of its own */
    bool                  is_copy;        /* the exhibit is a smaller copy of that file */
};
struct evidence_links {
    size_t               n, exhibits_n;
    size_t               doubtful_consents_n; /* as consent_bundle.h counts them */
    struct evidence_link list[EVIDENCE_LINKS_MAX];
    struct exhibit       exhibits[EVIDENCE_EXHIBITS_MAX];
    struct buf           texts[EVIDENCE_EXHIBITS_MAX]; /* the exhibits' records point here */
    struct pool          labels; /* of the defendants whom the links are about */
};
void evidence_links_free(struct evidence_links **l); /* for DEFER */

/* suit: its JSON so far, with claim and result; of evidence only what staff name (kind, about, id),
 * have added (is_added, called, proves) or keep out (is_unused; without id the program's exhibit).
 * What speaks against the bank cannot be kept out.
 * What is missing is left out; the suit's own rules then say so. The exhibits are drawn, unless
 * `on` has no fonts, and not recorded yet. */
enum gz_err evidence_link(const struct litigation *on, const struct loan_facts *f,
                          const struct loan_claim *claim, const json_t *suit,
                          struct evidence_links **out);
/* An original of more than file_max bytes gives way to a smaller copy (smaller_copy.h), an exhibit
 * that cites its record. One of which none can be made stays, for the court's counter. Both are
 * told in *findings. */
enum gz_err evidence_links_fit(const struct litigation *on, const struct loan_facts *f,
                               uint64_t file_max, struct evidence_links *l,
                               struct suit_findings *findings);
/* Adds to *findings what the reviewer has to know about the exhibits that were drawn. */
enum gz_err evidence_links_tell(const struct evidence_links *l, struct suit_findings *findings);
/* The suit's list, each item verified (verify_evidence.h) and with the days on which it happened
 * and was fixed. Exhibits are recorded and published. matter: the loan's handle. A new reference.
 */
enum gz_err evidence_list(const struct bank *bank, struct db *db, const char *matter,
                          const struct evidence_links *l, json_t **out);
