/* Determines whether the instalments of a payment plan or court settlement (调解书) are being paid.
 * The result depends only on the terms, the payments and the day. Amounts are fen, and days count
 * from 1970. Pure. */
#pragma once
#include "litigation/dated_sum.h"

enum { OWED_NEVER = INT32_MAX, OWED_INSTALMENTS_MAX = 120 };

struct judgment_debt_terms; /* defined in judgment_debt.h */

/* The state of an instalment plan. The numbers are stored in a cache, so only append new values. */
enum instalment_plan_state {
    INSTALMENT_PLAN_NONE, /* there are no instalments */
    INSTALMENT_PLAN_RUNNING,
    INSTALMENT_PLAN_FULFILLED, /* the payments have reached the total, and none was late */
    INSTALMENT_PLAN_BREACHED,  /* an instalment was not paid in full by its due day */
};
enum instalment_state {
    INSTALMENT_OPEN,
    INSTALMENT_PAID,
    INSTALMENT_PAID_LATE,
    INSTALMENT_OVERDUE,
};
struct instalment_status {
    enum instalment_state state;
    int64_t               unpaid;
};

struct instalment_plan_status {
    enum instalment_plan_state state;
    /* The day since which the plan is fulfilled (the final payment's day) or breached (the day
     * after the first missed instalment). 0 in other states. */
    int32_t                    since;
    int64_t                    total, paid;
    /* The first instalment that is not paid in full: its number from 1, its due day and its unpaid
     * amount. All are 0 once everything is paid. */
    size_t                     next_number;
    struct dated_sum           next_instalment;
    int32_t first_missed_day; /* the due day of the first instalment not paid on time; 0: none */
    int32_t paid_on;          /* the day on which the payments reached the total, or OWED_NEVER */
};

/* Applies the payments to the instalments, earliest first. Payments must be sorted by day and
 * exclude reversed ones. Unpaid instalments due before first_unexpired_day are overdue; pass
 * yesterday until yesterday's repayments should have been imported. `each_status`, if not NULL,
 * receives each instalment's status. Only `instalments` and deducted_until are read from `t`. */
struct instalment_plan_status instalment_plan_status_on_day(const struct judgment_debt_terms *t,
                                                            const struct dated_sum *payments,
                                                            size_t n, int32_t first_unexpired_day,
                                                            struct instalment_status *each_status);
