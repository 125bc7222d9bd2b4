/* An officer has letters written, printed, written anew or dropped. A letter never changes: what he
 * has printed is what will be fixed, and a new text has a new number. Refusals have a sentence in
 * *why. */
#pragma once
#include "app/litigation/notice/kept_letters.h"
#include "litigation/notice_paper.h"

enum {
    LETTER_LOANS_MAX = 50,    /* written for in one call */
    LETTERS_PRINT_MAX = 200,  /* in one PDF */
    LETTER_ADDRESS_MAX = 120, /* characters */
    LETTER_REASON_MAX = 200,
};

struct letters_asked {
    const json_t    *loans; /* their handles */
    enum notice_kind kind;
    const char      *party;  /* only to him, by key or name; "": to all whom this kind is for */
    const char      *reason; /* for writing under a running or kept plan; NULL or "": none */
};
/* One letter a person. Who has one of this kind that is unsent or on its way gets no second.
 * *out: {"letters":[{"number","loan","to","is_new"}],
 * "skipped":[{"loan","borrower","why","needs_reason"?}]}. */
enum gz_err letters_write(const struct letter_desk *d, const struct letters_asked *asked,
                          json_t **out, struct buf *why);

/* Appends one PDF: of each, in this order, the letter and its 送达回执. GZ_CONFLICT: one is
 * unsent, and its figures are overtaken (letter_course.h). */
enum gz_err letters_print(const struct letter_desk *d, const json_t *numbers, struct buf *out,
                          struct buf *why);

/* The same letter with today's figures; address NULL: to the same place. The old one goes, unless
 * it is on its way. *out: the new one. GZ_CONFLICT: the old one has arrived, there is a new one
 * already, or the loan needs none. */
enum gz_err letter_rewrite(const struct letter_desk *d, struct bytes number, const char *address,
                           json_t **out, struct buf *why);
/* GZ_CONFLICT: it is on its way, or has arrived. */
enum gz_err letter_drop(const struct letter_desk *d, struct bytes number, struct buf *why);
