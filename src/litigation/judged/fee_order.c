#include "litigation/judged/fee_order.h"

#include <string.h>

#include "litigation/working_day_calendar.h"

/* The period that data/forms/judgment-orders.txt and mediation-orders.txt print. */
enum { FEE_DAYS = 7 };

static bool mentions_fee(const char *text)
{
    static const char *const words[] = {"受理费", "诉讼费", "负担", "交纳"};
    for (size_t i = 0; i < COUNT_OF(words); i++)
        if (strstr(text, words[i]) != NULL) return true;
    return false;
}

static bool paper_differs_on_fee(struct orders_differences differences)
{
    POOL_EACH(piece, differences)
        POOL_EACH(other, differences)
            if (piece->kind == PIECE_MATERIAL && other->sentence == piece->sentence &&
                (mentions_fee(other->data) || mentions_fee(other->paper)))
                return true;
    return false;
}

/* The form has no field for the period, so only the paper's text can show it. */
static bool has_printed_period(const struct operative_part *p)
{
    if (p->is_compared) return true;
    POOL_EACH(piece, p->differences)
        if (piece->kind != PIECE_SAME && strstr(piece->data, "向本院交纳") != NULL) return false;
    return p->differences.n > 0 && !paper_differs_on_fee(p->differences);
}

/* A freed defendant bears the fee only if all are freed, as after payment during the suit. */
static bool bears_fee(const struct operative_part *p, enum liability own)
{
    POOL_EACH(one, p->liable)
        if (one->liability > LIABLE_NONE) return own > LIABLE_NONE;
    return own != LIABLE_UNNAMED;
}

struct fee_order fee_order_of(const struct operative_part *p, enum liability own,
                              struct date effective_on)
{
    if (p->further_orders[0] != 0 && paper_differs_on_fee(p->differences))
        return (struct fee_order){.payee = FEE_PAYEE_UNKNOWN};
    if (p->sums.fee == 0 || !bears_fee(p, own)) return (struct fee_order){0};
    struct fee_order fee = {p->is_fee_paid_to_plaintiff ? FEE_PAYEE_BANK : FEE_PAYEE_COURT,
                            .amount_fen = p->sums.fee - p->fee_part_to_plaintiff,
                            .to_bank_fen = p->fee_part_to_plaintiff};
    if (fee.payee == FEE_PAYEE_BANK || !has_printed_period(p)) return fee;
    fee.days = FEE_DAYS;
    if (effective_on.year != 0)
        fee.by =
            first_working_day_on_or_after(date_of_days(date_to_days(effective_on) + FEE_DAYS)).date;
    return fee;
}
