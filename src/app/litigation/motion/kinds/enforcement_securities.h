/* Asks the officer about each claimed security on which the entered orders are silent, so that an
 * application for enforcement never leaves one out unasked. */
#pragma once
#include "app/litigation/motion/kinds/motion_builder.h"

/* Adds the questions to the form of `d`. `loan` is `d`, or another loan of its case, and its debt
 * has been read. */
enum gz_err enforcement_securities_ask(struct motion_builder *d, const struct motion_builder *loan);
/* Puts the answers in d->values into d->debt, with what is left under them. Tells the reviewer of
 * each answer, and of each security that is sold or has been cleared. */
enum gz_err enforcement_securities_apply(struct motion_builder *d);
/* Appends to `facts` what has become of the securities that only an answer can bring into the
 * requests. A draft must watch that beside the requests, which it checks without the answers. */
enum gz_err enforcement_securities_list_changes(const struct motion_builder *d, json_t *facts);
