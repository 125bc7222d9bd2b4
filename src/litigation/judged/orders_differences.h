/* The sentences in which a sealed paper's orders differ from those that the operative part prints.
 * Texts and lists are borrowed. Pure. */
#pragma once
#include <stddef.h>

enum orders_piece_kind {
    PIECE_SAME,
    PIECE_WORDING,
    /* The difference may change a right: the paper contradicts a value, or was not read. */
    PIECE_MATERIAL,
};
/* A sentence as each side writes it, or "". Older releases stored runs of words. */
struct orders_piece {
    enum orders_piece_kind kind;
    int                    sentence; /* Pieces with the same number form one sentence. */
    const char            *data, *paper;
};
struct orders_differences {
    struct orders_piece *all;
    size_t               n;
};
