/* The statement of payments (履行情况说明), which tells the enforcing court what is owed today
 * (history/build/enforcement_news.h). One statement covers all loans of an application. */
#pragma once
#include "app/litigation/motion/motion_kind_dispatch.h"

/* Finds another loan of the case whose unfiled statement is also for this one, or else NULL. */
enum gz_err enforcement_statement_find_drafted_loan(const struct motion_suit_context *m,
                                                    const char                      **contract_no);
