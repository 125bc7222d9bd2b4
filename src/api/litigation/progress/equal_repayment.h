/* A typed repayment does not say who paid, unless 登记回款 has set it apart. If a court's transfer
 * would count as the same money (duplicate_payment.h), the officer must say whether it is. */
#pragma once
#include "api/litigation/progress/receipt_entry.h"
#include "litigation/judged/duplicate_payment.h"

/* Whether the suit has such a repayment, of any sum. */
bool equal_repayment_may_exist(const struct receipt_entry_context *c);
/* The repayments that would count as the same money as a transfer. */
struct equal_repayments {
    json_t *typed;        /* the caller's array, for their evidence numbers */
    bool    has_reported; /* from a source system or a sheet; the officer is only told of those */
};
/* GZ_CONFLICT, with *why: a repayment that is set apart has the transfer's transaction number. */
enum gz_err equal_repayment_find(const struct receipt_entry_context *c,
                                 struct reported_payment transfer, struct equal_repayments *out,
                                 struct buf *why);
/* Records that no court has paid this repayment. */
enum gz_err equal_repayment_set_apart(struct judgment_entry_request x, const char *record);
