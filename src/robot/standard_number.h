/* Amounts and rates, for standard.h: only what is understood in all its words is converted. */
#pragma once
#include "robot/standard.h"

/* Yuan with two places. Nothing is appended unless *end is STANDARD_DONE. */
enum gz_err standard_number_money(const struct standard_source *from, struct buf *out,
                                  enum standard_end *end);
/* Per cent a year, without zeros behind. The same. */
enum gz_err standard_number_rate(const struct standard_source *from, struct buf *out,
                                 enum standard_end *end);
