/* The papers of one suit with their seals, and what a person may do about them: SealedSuit of
 * data/api/pages/bank/seals.json. */
#pragma once
#include "app/litigation/filing/seal_service.h"
#include "litigation/motion_state.h"

/* Choices of an act's field "paper", beside the titles. */
#define SEAL_ALL_PAPERS  "全部"
#define SEAL_OPEN_PAPERS "还没有盖章的"

struct seal_view {
    const struct litigation *l;
    const struct account    *who;
    void                    *ctx;
    /* Of a paper that has not been sealed; 0: not known now. May be NULL. */
    unsigned (*pages_of)(void *ctx, const struct litigation *l, const struct paper_seal *p);
};
struct sealed_suit {
    json_t *row;         /* a new reference; it has no papers if the suit lacks too much for any */
    bool    waits;       /* its papers may be sealed, and are still to go to the court */
    bool    is_required; /* they cannot go without seals */
};
enum gz_err       seal_suit_json(const struct seal_view *v, const struct suit *s,
                                 struct sealed_suit *out);
/* Of a motion in this state: appends its papers and the acts that seal them. */
enum gz_err       seal_motion_json(const struct seal_view *v, const struct suit_seals *seals,
                                   enum motion_state state, json_t *papers, json_t *acts);
/* Which papers the body of such an act means; borrowed from it. */
struct seal_scope seal_scope_read(const json_t *body);
/* Gives each of its papers "pdf", in Base64: the sealed file, or the one to print. */
enum gz_err       seal_json_add_files(const struct litigation *l, const struct suit *s, json_t *to);
/* Before a door seals anything. GZ_CONFLICT, with *why: its court has the papers and waits for no
 * others, so a seal would show on what the court has without. */
enum gz_err seal_check_in_hand(const struct litigation *l, const struct suit *s, struct buf *why);
