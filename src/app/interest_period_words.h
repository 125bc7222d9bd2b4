/* Describes an operative part's interest periods in Chinese, for papers and pages. */
#pragma once
#include "base/buf.h"
#include "litigation/judged/operative_part.h"

/* Returns whether the part's interest is one set of named rates from the day after its sums. Papers
 * then print the rates together and files can have the type v1, for which *out holds the values. */
bool interest_period_words_are_undated(const struct operative_part *p, struct memory_pool *pool,
                                       struct undated_interest *out);
/* Appends one period, such as "自2026年2月2日起，以未还本金为基数，按年利率5.4%". */
enum gz_err interest_period_words_add(const struct operative_part  *p,
                                      const struct interest_period *row, struct buf *out);
/* Appends the periods that have not ended before `day`, or all if it is 0, each but the last with
 * "计算；". */
enum gz_err interest_period_words_add_all(const struct operative_part *p, int32_t day,
                                          struct buf *out);
/* Returns all periods as a text in the pool. */
const char *interest_period_words_of(const struct operative_part *p, struct memory_pool *pool);
