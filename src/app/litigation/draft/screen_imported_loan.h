/* Stops the complaint of an imported loan whose sheets have left too much unknown. */
#pragma once
#include "app/litigation/draft/screen_loan_for_suit.h"

/* Requires s->history. */
enum gz_err screen_imported_loan(const json_t *settings, struct screened_loan *s);
