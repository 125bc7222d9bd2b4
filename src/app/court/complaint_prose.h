/* Reads the facts of award_elements.h from a complaint's sentences. A reader accepts only wording
 * that has one meaning, and never guesses. Other code asks pleaded_facts.h. */
#pragma once
#include "base/date.h"

enum { PLEADED_UNREAD = -1 };
struct pleaded_limit {
    int64_t amount_fen;   /* 0 if there is no limit, or PLEADED_UNREAD. */
    bool    is_principal; /* Interest and costs come on top. */
};
/* Of several passages about one defendant, the highest value counts. */
enum pleaded_heirship { PLEADED_NO_HEIR, PLEADED_HEIR_UNREAD, PLEADED_HEIR };

/* Reads the limit from a guarantee's terms, such as 最高债权额500,000.00元. */
struct pleaded_limit  complaint_prose_limit(const char *terms);
/* Whether the claims speak of a limit on the guarantee of the defendant `name`. */
bool                  complaint_prose_mentions_limit(const char *claims, const char *name);
/* Returns the guarantee period in months, 0 if none was agreed, or PLEADED_UNREAD. */
int                   complaint_prose_months(const char *terms);
/* Reads whether the text limits the liability of the defendant `name` to an estate. */
enum pleaded_heirship complaint_prose_heirship(const char *text, const char *name);
/* Reads whether the defendant `name` is among those asked to repay the principal: 1, 0, or
 * PLEADED_UNREAD. */
int                   complaint_prose_is_debtor(const char *claims, const char *name);
/* Returns the days of a year for interest, 360 or 365, or PLEADED_UNREAD. */
int                   complaint_prose_day_base(const char *method);
/* Returns the day, from 1970, on which the acceleration notice arrived, or PLEADED_UNREAD. */
int64_t               complaint_prose_notice_day(const char *facts);
