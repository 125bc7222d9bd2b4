/* Whether the bank has kept the deadlines of a work list. One rule judges all lists: an item that
 * has missed a deadline counts while it is open, and for twelve months after its end. */
#pragma once
#include "app/bank.h"

enum work_list { WORK_NONE, WORK_COMPLAINTS, WORK_CLAIMS, WORK_INCIDENTS, WORK_DATA_REQUESTS };

struct work_timeliness {
    size_t      late_open, late_ended;
    /* Incidents of those twelve months that touched data, and were closed without a warning to any
     * customer: without a reason, and with one. */
    size_t      closed_untold, untold_with_reason;
    /* When the list's work was last done: an answer, money paid into or out of the fund, or a
     * closed incident. 0 if never. */
    struct time last_done_at;
};
enum gz_err work_timeliness_read(const struct bank *bank, struct db *db, enum work_list list,
                                 struct time now, struct work_timeliness *out);
