/* Every loan with a drawdown is looked at: when something about it is recorded, each day while it
 * is in default, and else on the first day on which its records could show a default. One in
 * default gets its overview, and so do its suits. One that can have last days, with or without a
 * drawdown, gets its history kept (days_board.h). store/litigation/loan_look.h has the order. */
#pragma once
#include "app/litigation/litigation.h"
#include "base/time.h"
#include "store/litigation/overview.h"

/* Of the settings; where they are others than at the last look, loans are looked at anew. */
struct look_marks {
    uint64_t terms, settings;
};
struct look_marks look_marks_of(const json_t *settings);

struct look_round {
    size_t records;  /* new ones that it has taken into account */
    bool   has_more; /* of these */
    size_t left;     /* loans that are still due */
    /* News of many suits is waiting, so deadlines and stages go first. The caller makes the suits'
     * overviews afterwards, with overviews_make_suits. */
    bool   defers_suits;
};
/* The most urgent ones, for about a tenth of a second. */
enum gz_err loans_look_next(const struct litigation *l, struct look_marks marks,
                            struct look_round *out);

/* For an answer that is complete: looks at all that are due, beside whoever else does, and
 * then visits the overviews of the loans in default that have no suit, by their ids. */
enum gz_err loans_in_default_each(const struct litigation *l, overview_visitor visit, void *ctx);
