/* The delay interest (加倍利息) that a debt leaves out, because nobody has given it with the
 * balance, or because nobody knows when it began. It is unknown and not zero, so the bank reserves
 * it. */
#pragma once
#include "app/litigation/history/loan_debt.h"

bool        omitted_delay_exists(const struct suit_in_history *suit, const struct loan_debt *d);
/* Returns the last day whose delay interest is left out. It is absent if there is no such day, or
 * if none of that interest is counted yet. */
struct date omitted_delay_last_day(const struct suit_in_history *suit, const struct loan_debt *d);
/* Appends a sentence for staff about what the suit's debt leaves out, or nothing. */
enum gz_err omitted_delay_describe(const struct suit_in_history *suit, const struct loan_debt *d,
                                   struct buf *out);
/* Appends the request by which an application for enforcement reserves it, or nothing. */
enum gz_err omitted_delay_reserve(const struct suit_in_history *suit, const struct loan_debt *d,
                                  struct buf *out);
