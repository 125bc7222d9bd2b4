/* Asks the officer about each claimed security on which the entered orders are silent, so that an
 * application for enforcement never leaves one out unasked. */
#pragma once
#include "app/litigation/motion/kinds/motion_builder.h"

/* Adds the questions to the form of `d`. `loan` is `d`, or another loan of its case, and its debt
 * has been read. */
enum gz_err enforcement_securities_ask(struct motion_builder *d, const struct motion_builder *loan);
/* Sets *out to the loan's operative part with the answers in d->values, and tells the reviewer of
 * each. It borrows from the part and the pool, which the caller checks. */
void        enforcement_securities_apply(struct motion_builder *d, struct memory_pool *pool,
                                         struct operative_part *out);
