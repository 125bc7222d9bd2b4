/* The days for which sheets leave a loan's cash untold, apart from those before a suit's first
 * sheet (suit_totals.h). Each span is a remark of the kind EVENT_PAID, from `on` to `until`. It has
 * no end if `until` is absent, and concerns the unsued cash if it names no suit. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "litigation/loan/loan_claim.h"

/* The code of a span that follows a suit's last sheet. It counts only while the suit is open. */
#define UNKNOWN_CASH_AWAITED "awaited_cash"

/* `payments_since` is the day from which the bank enters all its payments here, or absent. */
void unknown_cash_add_to_history(const struct loan_facts *f, const struct loan_calc_result *a,
                                 struct date payments_since, struct loan_history *h);
bool unknown_cash_concerns_suit(const struct loan_history *h, const char *suit);
/* Whether a sheet after the suit's stated total has none, or its notes' books have fallen without a
 * known payment. All its cash is then only the least. */
bool unknown_cash_follows_total(const struct loan_history *h, const struct suit_in_history *suit);
/* A bank that enters its payments here sends no further sheet. So nothing corrects an imported debt
 * for the time from its last balance until the case was imported, or until the bank began to enter
 * payments. Appends a name for the money of that time, or nothing if there is no such time. */
enum gz_err unknown_cash_name_unentered(const struct loan_facts *f, const struct loan_history *h,
                                        const char *suit, struct date payments_since,
                                        struct buf *out);
