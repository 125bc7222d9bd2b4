/* The day on which the bank shut down this service for good. Records from other systems are then
 * refused. It is kept in memory, which saves a database query for each incoming record. */
#pragma once
#include "base/date.h"

#define SERVICE_ENDED "本服务已终止"
/* What a form for a repayment adds afterwards. */
#define REPAYMENT_NOT_SENT                                                                         \
    SERVICE_ENDED "，法院不会从这里得知该笔还款：已起诉的，请另行书面告知法院。"

void        intake_close(struct date on);
bool        intake_is_closed(void);
struct date intake_closed_on(void); /* The year is 0 while the service runs. */
