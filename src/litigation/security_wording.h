/* Reads how records and suits word a loan's securities: the contract's 担保概况, and the list of a
 * security's owners. Pure. */
#pragma once
#include "base/bytes.h"

enum loan_security_kind {
    SECURED_BY_GUARANTEE,
    SECURED_BY_MORTGAGE,
    SECURED_BY_PLEDGE,
    SECURED_OTHERWISE, /* the text speaks of a security without saying which */
    SECURED_KINDS
};
/* The kinds as a suit's JSON names them: 保证, 抵押, 质押 and 其他. */
extern const char *const security_wording_kinds[SECURED_KINDS];

struct security_overview {
    bool mentions[SECURED_KINDS];
    bool mentions_collateral; /* of unstated kind, as in 抵质押 */
    /* The text was understood as the whole list of kinds. It is empty for 信用. */
    bool is_complete;
};
/* Reads free text such as 房产抵押+连带保证, 信用 or 无抵押. */
struct security_overview security_wording_read(struct bytes text);

/* The `registered` or `is_max` of a suit's collateral that nobody has stated. Absence means no. */
#define SECURITY_UNKNOWN "不详"

#define SECURITY_OWNERS_SEPARATOR "、"
/* Takes the next name from a list such as 张三、李四. Returns false at the end. */
bool security_wording_take_owner(struct bytes *rest, struct bytes *owner);
/* Whether `name` is one of the owners, or the whole list. */
bool security_wording_has_owner(struct bytes owners, struct bytes name);
