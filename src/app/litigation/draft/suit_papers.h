/* The papers of a drafted suit as PDF, and what stops them. Made anew from the suit each time: the
 * same suit gives the same bytes. */
#pragma once
#include "document/font.h"
#include "litigation/paper_make.h"
#include "litigation/paper_motion.h"
#include "litigation/suit_check.h"

enum { SUIT_PAPER_NAME_SIZE = 32 };

/* A suit's JSON that was read. */
struct opened_suit;
/* GZ_MALFORMED: it is no JSON object; GZ_LIMIT: too large. json is borrowed. */
enum gz_err              suit_open(struct bytes json, struct opened_suit **out);
void                     suit_close(struct opened_suit **s); /* for DEFER; wipes */
const struct suit_facts *suit_facts_of(const struct opened_suit *s);
/* Judged when it is asked first. */
enum gz_err              suit_defects_of(struct opened_suit *s, const struct suit_defects **out);

/* The rows of one paper; they live as long as s. GZ_MALFORMED: a member of the suit is missing or
 * not in its form, or the form of the complaint is unknown. */
enum gz_err suit_paper_rows(struct opened_suit *s, enum paper_kind kind, struct paper *out);
/* The request to withdraw it, to be printed and sealed. Errors as above. */
enum gz_err suit_withdrawal_pdf(struct opened_suit *s, const struct motion_facts *w,
                                struct fonts *fonts, struct buf *out);
/* The rows of all of them: name is that of a file, "complaint.pdf". */
typedef enum gz_err (*suit_rows_visitor)(void *ctx, const char *name, const struct paper *p);
enum gz_err suit_rows_each(struct opened_suit *s, suit_rows_visitor visit, void *ctx);
/* The same, printed. */
typedef enum gz_err (*suit_paper_visitor)(void *ctx, const char *name, struct bytes pdf);
enum gz_err suit_papers_each(struct opened_suit *s, struct fonts *fonts, suit_paper_visitor visit,
                             void *ctx);
