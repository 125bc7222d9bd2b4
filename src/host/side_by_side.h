/* Pieces of work that several threads share, each with an end that must come in order. */
#pragma once
#include <stddef.h>

enum { HANDS_MAX = 4 };

/* hand: which thread it is, from 0, the caller's. */
typedef void (*side_by_side_step)(void *ctx, size_t hand, size_t piece);
struct side_by_side {
    size_t            pieces;
    void             *ctx;
    side_by_side_step work; /* of several pieces at a time */
    side_by_side_step then; /* NULL, or after its work: one at a time, in order, by any hand */
};

/* As many as are of use: one a core and piece, 1 to HANDS_MAX. */
size_t side_by_side_hands(size_t pieces);
/* Returns when all is done. Where no thread can be started, the caller's does it alone. */
void   side_by_side_run(const struct side_by_side *s, size_t hands);
