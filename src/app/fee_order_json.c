#include "app/fee_order_json.h"

#include "host/json_object_builder.h"

json_t *fee_order_json(struct fee_order fee)
{
    static const char *const payees[] = {
        [FEE_PAYEE_UNKNOWN] = "unknown", [FEE_PAYEE_COURT] = "court", [FEE_PAYEE_BANK] = "bank"};
    if (fee.payee == FEE_PAYEE_NONE) return NULL;
    return JSON_OBJECT_OF(PUT("payee", payees[fee.payee]),
                          PUT_IF(fee.amount_fen > 0, "amount", money_of_fen(fee.amount_fen)),
                          PUT_IF(fee.to_bank_fen > 0, "to_bank", money_of_fen(fee.to_bank_fen)),
                          PUT_IF(fee.days > 0, "days", json_integer(fee.days)),
                          PUT_IF(fee.by.year != 0, "by", fee.by));
}
