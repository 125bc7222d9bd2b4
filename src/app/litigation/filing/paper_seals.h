/* Which papers of a suit need the bank's seal, which have it, and the files that go to a court. A
 * paper needs one where it asks for it in its own words. */
#pragma once
#include "app/litigation/litigation.h"
#include "app/litigation/suit/suit_papers.h"
#include "store/litigation/sealed_part.h"
#include "store/litigation/suit.h"
#include "store/people/account.h"

#define SEAL_MARK "盖章）：" /* 具状人（签字、盖章）：, 提交人（盖章）： */

enum { SUIT_PAPERS_MAX = 24, PAPER_TITLE_SIZE = 128 };

struct paper_seal {
    char               name[SUIT_PAPER_NAME_SIZE]; /* "complaint.pdf" */
    char               title[PAPER_TITLE_SIZE];    /* 起诉状; no two of a suit are the same */
    struct paper       paper;
    struct hash        text; /* SM3 of all that it says */
    bool               is_needed;
    struct sealed_part kept; /* without what is sealed; SEAL_NONE: it has no seal */
    bool               has_sheets;
};
struct suit_seals {
    const struct suit  *suit;
    struct buf          text;
    struct opened_suit *opened;
    size_t              n, open_n; /* open: it needs a seal and has none */
    struct paper_seal   papers[SUIT_PAPERS_MAX];
};
void               suit_seals_fini(struct suit_seals *s); /* for DEFER */
static inline bool paper_seal_is_open(const struct paper_seal *p)
{
    return p->is_needed && p->kept.state == SEAL_NONE;
}
/* s is borrowed. Draws no PDF. GZ_MALFORMED: the suit lacks too much for papers. */
enum gz_err              suit_seals_read(const struct litigation *l, const struct suit *s,
                                         struct suit_seals *out);
/* By its file's name or its title. NULL: none that needs a seal. */
const struct paper_seal *suit_seals_find(const struct suit_seals *s, struct bytes name);

/* As suit_papers_each, but a paper that has its seal as that file. Where the configuration asks for
 * seals, a sheet that says so stands for one that has none: a court's dry run needs some file. */
enum gz_err sealed_papers_each(const struct litigation *l, const struct suit *s,
                               suit_paper_visitor visit, void *ctx);

/* Under the loan's key into p->sealed, which has its suit, text and page; and back, appended. */
enum gz_err sealed_part_close(const struct litigation *l, const struct suit *s,
                              struct bytes content, struct sealed_part *p);
enum gz_err sealed_part_open(const struct litigation *l, const struct suit *s,
                             struct sealed_part *p, struct buf *content);
/* Whole papers, all or none, with a line in the audit trail. */
enum gz_err sealed_papers_keep(const struct litigation *l, const struct account *by,
                               const struct suit *s, struct sealed_part *papers, size_t n);
/* Before anything is sealed. GZ_CONFLICT: it is not approved, or its loan's records have changed;
 * *why says what to do. */
enum gz_err suit_check_sealable(const struct litigation *l, const struct account *by,
                                const struct suit *s, struct buf *why);
