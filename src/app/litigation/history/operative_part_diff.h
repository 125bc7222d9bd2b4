/* Describes how the operative part that staff have entered differs from the one that the court has
 * sent. */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "litigation/judged/interest_period.h"

/* Appends a sentence for each difference between the suit's entered operative part and the court's.
 * Rates are compared by value, so "the contract's rate" equals the same rate in figures. */
enum gz_err operative_part_describe_differences(const struct loan_history    *h,
                                                const struct suit_in_history *suit,
                                                struct buf                   *out);
/* Whether the entered periods are the court's, with what those leave to the contract filled in. */
bool operative_part_follows_periods(struct interest_periods court, struct interest_periods entered);
