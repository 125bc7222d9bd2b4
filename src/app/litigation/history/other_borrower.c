#include "app/litigation/history/other_borrower.h"

#include "app/litigation/history/debt_stop.h"
#include "base/wiped_buf.h"

enum gz_err other_borrower_add_to_history(const struct loan_facts *f, struct loan_history *h)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    h->ledger_questions = ledger_conflict_questions(f, &h->pool);
    if (!h->ledger_questions.is_open || h->suits.n == 0) return GZ_OK;
    TRY(buf_add_all(&text, "台账的借款人是", h->borrower, "，同一合同编号下另有借款人",
                    h->ledger_questions.all[0].subject, "的记录。"));
    discrepancy_add_to_history(
        h,
        (struct discrepancy_to_verify){CHECK_OTHER_BORROWER, h->suits.all[h->suits.n - 1].reference,
                                       "", .since = h->ledger_questions.since},
        buf_bytes(&text));
    POOL_EACH(suit, h->suits)
        if (suit->judgment_json != NULL)
            debt_stop_add(h, suit,
                          (struct debt_stop){STOP_OTHER_BORROWER, .detail = "请复核人划分记录。"});
    return GZ_OK;
}
