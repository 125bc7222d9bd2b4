/* Reads a decision's text: its heading, an appeal's result, and its orders as values. A reading is
 * a proposal that a person confirms. In doubt, a value stays empty. Pure. */
#pragma once
#include "litigation/judged/judgment_heading.h"
#include "litigation/judged/operative_part.h"

enum { READING_DEFENDANTS_MAX = 60 };    /* With more, no defendant's name is recognised. */
enum { READING_ORDERS_MAX = 24 * 1024 }; /* Orders with more bytes are one unread sentence. */

struct reading_collateral {
    const char *name;  /* as the draft describes it */
    int64_t     limit; /* the most that it secures, in fen; 0: no limit */
};
/* The names in the case. The reader knows nothing of the claim, so it cannot propose its sums. */
struct reading_case {
    const char *const *plaintiffs, *const *defendants;
    size_t                           plaintiffs_n, defendants_n;
    const struct reading_collateral *collateral; /* in the order of the complaint */
    size_t                           collateral_n;
};

/* Each field is the member of that name in the operative part, its sums, or the reading. */
enum reading_field {
    READ_PRINCIPAL,
    READ_INTEREST,
    READ_PENALTY,
    READ_COMPOUND,
    READ_DAMAGES,
    READ_COSTS,
    READ_COUNTED_UNTIL,
    READ_DEDUCTED_UNTIL,
    READ_NOT_DUE,
    READ_DAYS_TO_PAY,
    READ_PERIODS,
    READ_INTEREST_END, /* with interest_until */
    READ_DAY_BASE,
    READ_INSTALMENTS,
    READ_ON_DEFAULT,
    READ_DELAY,
    READ_LATE_SUM,
    READ_LATE_RATE, /* with late_from */
    READ_COLLATERAL_FIRST,
    READ_TERMINATES,
    READ_DISMISSES_REST,
    READ_FEE_TOTAL,
    READ_PRESERVATION_FEE,
    READ_PUBLICATION_FEE,
    READ_FEE, /* the defendants' share */
    READ_FEE_TO_BANK,
    READ_APPEAL_RESULT,
    READ_LIABILITY, /* one for each defendant, with the limit */
    READ_PRIORITY,  /* one for each item of collateral */
};
enum reading_state {
    READING_EMPTY,  /* Unknown. The member's value means nothing. */
    READING_STATED, /* The value was read from words of the paper. */
    READING_SILENT, /* The orders were read and do not award it. The member has its default. */
};
enum reading_appeal_result {
    READ_NO_RESULT,
    READ_UPHELD,
    READ_CHANGED,
    READ_SETTLED,
    READ_REMANDED,
    READ_SET_ASIDE, /* and the suit is dismissed */
    READ_APPEAL_WITHDRAWN,
    READ_SUIT_WITHDRAWN,
};

/* Byte offsets in the reading's `orders`. The byte at `to` is not included. */
struct reading_span {
    size_t from, to;
};
struct reading_spans {
    struct reading_span *all;
    size_t               n;
};
struct reading_value {
    enum reading_field   field;
    int                  number; /* of the defendant or the collateral, from 1; otherwise 0 */
    enum reading_state   state;
    struct reading_spans words; /* only of a stated value */
};
struct reading_values {
    struct reading_value *all;
    size_t                n;
};

struct decision_reading {
    struct judgment_heading    heading;
    struct bytes               orders; /* as paper_orders_find gives them; empty: none were found */
    bool                       is_of_appeal; /* Of such orders, only the result is read. */
    enum reading_appeal_result appeal_result;
    /* `liable` and `priorities` have rows only for values that are not empty. */
    struct operative_part      part;
    bool                       is_lump; /* sums.penalty is one sum for several kinds of interest */
    int64_t                    fee_to_bank; /* what the defendants pay of sums.fee to the bank */
    struct reading_values      values;      /* all that are not empty */
    struct reading_spans       unread;      /* the sentences that were not wholly read, in order */
    /* A bit for each field whose sum is probably 0, since all figures belong to other fields. */
    unsigned                   sums_without_figure;
};

/* `pages` is a PDF's text, with a form feed after each page. The reading borrows from the pool.
 * The only error is GZ_MEMORY. */
enum gz_err decision_reading_make(struct bytes pages, const struct reading_case *c,
                                  struct memory_pool *pool, struct decision_reading *out);
/* Reads out->orders as the whole orders of a decision. *out has an empty part and no values. */
enum gz_err decision_reading_read_orders(const struct reading_case *c, struct memory_pool *pool,
                                         struct decision_reading *out);
/* Returns the field's state and words. `number` is 0 except for a liability or a priority. */
struct reading_value decision_reading_value(const struct decision_reading *reading,
                                            enum reading_field field, int number);
/* Whether there are orders, and all their sentences were wholly read. */
bool                 decision_reading_is_whole(const struct decision_reading *reading);
