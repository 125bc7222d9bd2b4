/* Ways of repaying, from the bank's words to those of the court's form: the table
 * data/legal/repayment-methods.tbl. Pure. */
#pragma once
#include "base/bytes.h"

/* Words of the form that rules ask for. */
#define REPAID_AT_ONCE          "到期一次性还本付息"
#define REPAID_AT_WILL          "随借随还"
#define INTEREST_THEN_PRINCIPAL "计息、到期一次性还本" /* behind 按月, 按季 … */

struct repayment_method {
    struct bytes form; /* a box of the complaint, or what stands behind 其他 */
    bool         is_known;
};
/* A text that stands in no row is its own word for the form. */
struct repayment_method repayment_method_of(struct bytes recorded);
