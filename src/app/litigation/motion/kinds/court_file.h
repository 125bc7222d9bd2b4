/* What a court has in its file of a suit: the suit's line, with what supplements and motions have
 * made of it since. The same whether they went over the interface, to a site or over the counter.
 * Everything is JSON in the words of the courts' interface. */
#pragma once
#include "app/litigation/motion/motion_kind.h"

struct court_file {
    json_t  *sent;     /* the suit that went there (docs/dev/documents.md), as far as it is kept */
    int64_t  mended;   /* the id of the newest mending that it has */
    uint64_t seen_seq; /* of the loan's newest record when that was drafted; 0: not known */
    json_t  *parties;  /* {"court", "case_number"?, "plaintiff", "defendants"}: whom it holds */
    json_t  *claim;    /* amount, subject, elements, participants: as they were last asked for */
    json_t  *had;      /* the evidence number of each item of evidence, as keys */
    /* By their numbers, also of what is on its way or a judge has refused: */
    json_t  *evidence; /* its SM3, or "" */
    json_t  *things;   /* {"name", "kind"?} */

    bool        waits[MOTION_KINDS];    /* the court has one, and has not answered */
    struct date asked_on[MOTION_KINDS]; /* of the last that it has not refused, or the year 0 */
};
void        court_file_fini(struct court_file *f); /* for DEFER */
enum gz_err court_file_of_suit(const struct motion_suit *m, struct court_file *out);

/* The first number behind all of f->evidence or of f->things. */
json_int_t  court_file_next_number(const json_t *numbered);
/* Is the note of this number sued upon? */
bool        court_file_has_note(const struct court_file *f, struct bytes no);
/* The defendants among participants. A new array. */
json_t     *participants_sued(const json_t *participants);
/* What a filing says of the suit (filing_line.h); a new reference. GZ_MALFORMED: it lacks too much.
 */
enum gz_err suit_line_members(const json_t *suit, json_t **out);
