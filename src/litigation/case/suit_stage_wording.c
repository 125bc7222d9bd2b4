#include "litigation/case/suit_stage_wording.h"

struct suit_stage_wording suit_stage_wording(enum suit_stage stage)
{
#define SUIT_STAGE_WORDING(constant, code, words, tone) {code, words, tone},
    static const struct suit_stage_wording table[] = {SUIT_STAGES(SUIT_STAGE_WORDING)};
    return table[stage];
}

struct suit_stage_wording suit_substage_wording(enum suit_substage detail)
{
    static const struct suit_stage_wording table[STAGE_DETAILS_N] = {
        [DETAIL_AWAITING_MONEY] = {.code = "awaiting_money", .label = DETAIL_AWAITING_MONEY_WORDS},
        [DETAIL_FEE_SENT] = {.code = "fee_sent", .label = DETAIL_FEE_SENT_WORDS},
        [DETAIL_RESERVED] = {"delay_reserved", DETAIL_RESERVED_WORDS, "warn"},
        [DETAIL_LACKS_PAY_BY] = {"lacks_pay_by", DETAIL_LACKS_PAY_BY_WORDS, "warn"}};
    return table[detail];
}
