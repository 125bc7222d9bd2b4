/* Whom the bank has told of an incident that touches data (LAW 个人信息保护法#57). */
#pragma once
#include "app/procedure/compliance_case.h"

struct incident_warnings {
    /* The incident touches data, and no warning has gone to all customers since it last grew. The
     * program does not know whose data it is, so warnings to single customers never settle this. */
    bool        leaves_customers_untold;
    bool        has_outgrown_warning; /* More data is affected than when somebody was warned. */
    size_t      persons_told;         /* one by one, since it last grew */
    const char *untold_reason;        /* given at the close, or ""; it points into the case */
};
struct incident_warnings incident_warnings_of(const struct compliance_case *f);
