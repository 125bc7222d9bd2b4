/* The delay interest (加倍利息) that a debt leaves out, because nobody has given it with the
 * balance, or because nobody knows when it began. It is unknown and not zero, so the bank reserves
 * it. So it does the interest that a ledger leaves blank, that after a balance without a rate, and
 * what a ledger has stopped adding. */
#pragma once
#include "app/litigation/history/debt/loan_debt.h"

/* Whether the debt leaves out interest of either sort. */
bool omitted_delay_exists(const struct suit_in_history *suit, const struct loan_debt *d);
bool omitted_delay_is_statutory(const struct suit_in_history *suit, const struct loan_debt *d);
bool omitted_delay_is_ordinary(const struct suit_in_history *suit);
bool omitted_delay_lacks_interest(const struct suit_in_history *suit);
bool omitted_delay_lacks_rate(const struct suit_in_history *suit);
bool omitted_delay_has_stopped_interest(const struct suit_in_history *suit);
/* Returns what to call the interest that is left out: 加倍利息, 利息, 后续利息 or two. */
const char *omitted_delay_name(const struct suit_in_history *suit, const struct loan_debt *d);
/* Returns the last day whose delay interest is left out. It is absent if there is no such day, or
 * if none of that interest is counted yet. */
struct date omitted_delay_last_day(const struct suit_in_history *suit, const struct loan_debt *d);
/* Appends a sentence for staff about what the suit's debt leaves out, or nothing. */
enum gz_err omitted_delay_describe(const struct suit_in_history *suit, const struct loan_debt *d,
                                   struct buf *out);
/* Appends the request by which an application for enforcement reserves it, or nothing. */
enum gz_err omitted_delay_reserve(const struct suit_in_history *suit, const struct loan_debt *d,
                                  struct buf *out);
