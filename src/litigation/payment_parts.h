/* A core system books one payment note by note. Suppose that a guarantor pays 30,000 on a loan with
 * six notes: the books then have six repayments under one transaction number. They are the parts of
 * one payment. People see that payment once, and decide on it once. The calculation keeps each part
 * on its note, and one part can be reversed alone. Pure. */
#pragma once
#include "base/buf.h"

/* A booked repayment of one loan. An unstated text is empty. */
struct payment_part {
    int32_t      day;
    struct bytes payer, number, note;
    bool         is_waiver;
};

/* Whether the bookings have one day, payer and stated transaction number, and different notes. A
 * waiver (减免) is no money, and so no part. */
bool   payment_parts_are_one(struct payment_part a, struct payment_part b);
/* Returns the index of the first part of the payment to which all[own] belongs. Two bookings on one
 * note, such as its principal and its interest, are joined by a part on another note. */
size_t payment_parts_find_first(const struct payment_part *all, size_t n, size_t own);

/* Appends a part to a list such as 借据JJ-1项下5,000.00元、借据JJ-2项下800.00元. */
enum gz_err payment_parts_add_name(struct bytes note, int64_t amount_fen, struct buf *list);
