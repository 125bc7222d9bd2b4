/* A court settlement (调解书) usually lets the debtor pay in instalments, and only those that are
 * due can be enforced. A balance does not say which are. LAW 民事诉讼法#250 */
#pragma once
#include "app/litigation/motion/kinds/motion_builder.h"

/* If the loan's debt rests on the balance of a settlement, this asks in the form of `d` whether all
 * of it is due. `loan` is `d`, or another loan of its case. GZ_CONFLICT: the answer is no. */
enum gz_err enforcement_instalments_ask(struct motion_builder       *d,
                                        const struct motion_builder *loan);
