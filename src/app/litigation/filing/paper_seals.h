/* Which papers of a suit need the bank's seal, which have it, and the files that go to a court. A
 * paper needs one where it asks for it in its own words. */
#pragma once
#include "app/litigation/litigation.h"
#include "app/litigation/draft/suit_papers.h"
#include "app/litigation/suit/loaded_suit.h"
#include "store/litigation/sealed_part.h"
#include "store/litigation/suit.h"
#include "store/people/account.h"

#define SEAL_MARK       "盖章）：" /* 具状人（签字、盖章）：, 提交人（盖章）： */
#define AUTHORITY_TITLE "授权委托书" /* as in data/forms/letters.txt */

enum { SUIT_PAPERS_MAX = 24, PAPER_TITLE_SIZE = 128 };

struct paper_seal {
    char               name[PAPER_TITLE_SIZE];  /* "complaint.pdf" */
    char               title[PAPER_TITLE_SIZE]; /* 起诉状; no two of a suit are the same */
    struct paper       paper;
    struct buf         pdf;  /* in its place, of a paper that came printed */
    const char        *slot; /* likewise: where a court looks for it */
    struct hash        text; /* SM3 of all that it says */
    bool               is_needed;
    struct sealed_part kept; /* without what is sealed; SEAL_NONE: it has no seal */
    bool               has_sheets;
};
struct suit_seals {
    const struct suit  *suit;
    const char         *motion; /* whose papers they are; NULL: the suit's own */
    struct loaded_suit  loaded;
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
enum gz_err suit_seals_read(const struct litigation *l, const struct suit *s,
                            struct suit_seals *out);
/* The suit alone, without its papers. */
enum gz_err suit_seals_open_suit(const struct litigation *l, const struct suit *s,
                                 struct suit_seals *out);
/* A paper of a motion, to s->suit. Its seal is found by `text`, a digest of what it says. */
struct printed_paper {
    const char *name; /* 01_撤诉申请书.pdf */
    struct hash text;
    bool        needs_seal;
};
enum gz_err suit_seals_add(const struct litigation *l, struct suit_seals *s,
                           const struct printed_paper *paper);
/* Appends it as it is printed to be sealed. */
enum gz_err paper_seal_print(struct fonts *fonts, const struct paper_seal *p, struct buf *out);
/* GZ_CONFLICT: *why names those that lack their seal. */
enum gz_err seals_refuse_open(const struct suit_seals *s, struct buf *why);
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
