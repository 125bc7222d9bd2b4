#include "app/litigation/notice/explain_why_principal_is_not_due.h"

#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "litigation/suit_field_schema.h"

/* The calculation of the debt counts a notice of acceleration only from the day after its delivery,
 * so this function calculates the debt as of tomorrow. */
enum gz_err explain_why_principal_is_not_due(const struct loan_facts *f,
                                             struct interest_rules terms, struct date today,
                                             struct why_principal_is_not_due *out)
{
    DEFER(loan_claim_fini) struct loan_claim next = {0};
    DEFER(wiped_buf_fini) struct buf         message = {0}, others = {0};
    const struct loan_calc_result           *a = &next.calculation;
    int32_t                                  delivered = 0;
    TRY(loan_claim_calculate(f, terms, date_of_days(date_to_days(today) + 1), &next));
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (n->acceleration != NULL && n->accelerated_on > delivered) delivered = n->accelerated_on;
        if (n->accelerated_on != LOAN_NEVER || !n->is_sued ||
            n->moved_maturity <= date_to_days(today))
            continue;
        TRY(buf_add_str(&others, others.n > 0 ? "、" : "，但不包括借据"));
        TRY(buf_add(&others, n->no));
    }
    const bool is_waiting = others.n == 0 && delivered == date_to_days(today);
    *out = (struct why_principal_is_not_due){0};
    if (delivered == 0 || (others.n == 0 && !is_waiting)) return GZ_OK;
    TRY(buf_add_str(&message, "提前到期通知已于"));
    TRY(date_append_in_chinese(date_of_days(delivered), &message));
    TRY(buf_add_str(&message, "送达"));
    TRY(buf_add(&message, buf_bytes(&others)));
    TRY(buf_add_str(&message, is_waiting
                                  ? "，明天可以起草。"
                                  : "：请另行通知，送达后再起草；或者以起诉状宣布提前到期。"));
    *out = (struct why_principal_is_not_due){json_stringn((const char *)message.p, message.n),
                                             is_waiting};
    return out->message == NULL ? GZ_MEMORY : GZ_OK;
}
