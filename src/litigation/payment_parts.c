#include "litigation/payment_parts.h"

#include "base/money.h"
#include "litigation/lenient_text_compare.h"

bool payment_parts_are_one(struct payment_part a, struct payment_part b)
{
    return a.day == b.day && !a.is_waiver && !b.is_waiver && bytes_eq(a.payer, b.payer) &&
           a.number.n > 0 && id_numbers_match(a.number, b.number) &&
           !id_numbers_match(a.note, b.note);
}

size_t payment_parts_find_first(const struct payment_part *all, size_t n, size_t own)
{
    size_t other = 0, first = 0;
    while (other < n && !payment_parts_are_one(all[own], all[other])) other++;
    if (other == n) return own;
    while (first < other && !payment_parts_are_one(all[first], all[other])) first++;
    return first;
}

enum gz_err payment_parts_add_name(struct bytes note, int64_t amount_fen, struct buf *list)
{
    TRY(buf_add_str(list, list->n == 0 ? "借据" : "、借据"));
    TRY(buf_add(list, note));
    TRY(buf_add_str(list, "项下"));
    TRY(money_add_grouped(money_of_fen(amount_fen), list));
    return buf_add_str(list, "元");
}
