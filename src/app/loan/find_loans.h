/* Staff find any loan by what somebody can tell them: a name, or how a person's or firm's own name
 * begins; the number of a contract, a note, an identity document, a licence or a telephone, or its
 * last four digits and more. Blanks, dashes, brackets, wide and small letters mean nothing,
 * and a variant character is the usual one (base/name_variant.h).
 *
 * The index (store/people/loan_index.h) only says which loans to open: each is found by what its
 * records say now, after their corrections. Not inside the key gate. */
#pragma once
#include "app/loan/loan_facts.h"
#include "compliance/permission.h"
#include "store/people/loan_index.h"

enum {
    FIND_TEXT_MAX = 300, /* bytes */
    FIND_LOANS_MAX = 50, /* that a page shows */
};

/* Appends the text as it is compared. */
enum gz_err loan_search_fold(struct bytes text, struct buf *out);

/* Where a loan has what was sought. */
struct loan_match {
    struct bytes says;         /* "保证人罗春燕，电话 154****0418" */
    struct bytes record;       /* its evidence number */
    const char  *masked_field; /* NULL if says has the whole value */
};
struct loan_search {
    const struct bank   *bank;
    struct db           *db;
    const struct permit *permit; /* he finds what he reaches */
    void                *ctx;
    /* f: its contracts, parties and drawdowns. */
    enum gz_err (*found)(void *ctx, const struct loan_facts *f, const struct loan_match *match);
    size_t loans_max;
};
/* At most s->loans_max, the newest first, those with the whole text before others. *has_more:
 * there may be further ones. GZ_MALFORMED, with *why: the text is too short to tell anything. */
enum gz_err loans_find(const struct loan_search *s, struct bytes text, bool *has_more,
                       struct buf *why);

/* Brings the next few loans with news into the index. *is_behind: further ones may wait. */
enum gz_err       loan_index_catch_up(const struct bank *bank, struct db *db, bool *is_behind);
/* The same for one who only reads: where nothing can be written at the moment, it stays behind. */
enum gz_err       loan_index_try_catch_up(const struct bank *bank, struct db *db, bool *is_behind);
/* It points into f. */
struct loan_label loan_label_of(const struct loan_facts *f);
