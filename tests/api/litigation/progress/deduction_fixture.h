/* The question whether a decision has deducted a payment, and the officer's answer. */
#pragma once
#include "api/litigation/progress/judged_debt_fixture.h"
#include "app/litigation/judged/balance_entry.h"

static inline bool is_asked(struct judged_desk *d)
{
    read_debt(d);
    return debt_stop_has_cause(d->debt.suit, STOP_DEDUCTION_UNSTATED);
}

static inline enum gz_err answer(struct judged_desk *d, const char *choice)
{
    char typed[512];
    assert_true(is_asked(d));
    (void)snprintf(typed, sizeof typed, "{'on':'%s','stop':'%s'}", choice,
                   debt_stop_key_of(d->debt.calculated.stop).text);
    return try_step(d, balance_entry_state_deduction, typed);
}
