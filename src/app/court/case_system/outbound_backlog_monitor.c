#include "app/court/case_system/outbound_backlog_monitor.h"

#include "host/alarm.h"
#include "host/host.h"
#include "store/court/case_feed_position.h"
#include "store/court/case_system_suit_queue.h"
#include "store/court/follow_up_filing_queue.h"
#include "store/court/case_system_sync_state.h"
#include "store/court/case_file_documents.h"
#include "store/court/case_dispatch_row.h"
#include "store/court/skipped_event.h"

enum { ALARM_AFTER_MS = 3600 * 1000, JUST_APPROVED_MS = 10 * 1000 };

enum gz_err outbound_backlog_update_alarm(struct db *db, struct time now)
{
    const int64_t             before_ms = time_to_ms(now) - ALARM_AFTER_MS;
    int64_t                   file_ms = INT64_MAX;
    struct case_feed_position feed;
    bool suit = false, request = false, update = false, doubt = false, skipped = false;
    TRY(case_feed_position_get(db, &feed));
    TRY(case_dispatch_row_has_notes(db, 0, &doubt));
    TRY(skipped_event_has_open(db, 0, &skipped));
    TRY(any_suit_awaits_case_number(db, 1, before_ms, &suit));
    TRY(follow_up_queue_has_unsent_before(db, before_ms, &request));
    TRY(case_system_has_unsent_change_before(db, before_ms, &update));
    const enum gz_err e = case_file_get_time_of_oldest_unsent_change(db, &file_ms);
    if (e != GZ_MISSING) TRY(e);
    alarm_set_if(ALARM_CASE_SYSTEM_FAILS, "起诉", suit);
    alarm_set_if(ALARM_CASE_SYSTEM_FAILS, "立案后申请", request);
    alarm_set_if(ALARM_CASE_SYSTEM_FAILS, "更正", update);
    alarm_set_if(ALARM_CASE_SYSTEM_FAILS, "卷宗", file_ms <= before_ms);
    alarm_set_if(ALARM_CASE_SYSTEM_FAILS, "流程节点",
                 feed.failing_since_ms != 0 && feed.failing_since_ms <= before_ms);
    alarm_set_if(ALARM_CASE_SYSTEM_UNCLEAR, "起诉或申请", doubt);
    alarm_set_if(ALARM_CASE_SYSTEM_UNCLEAR, "流程节点", skipped);
    alarm_set_if(ALARM_CASE_SYSTEM_UNCLEAR, "读取位置", feed.is_lost);
    return GZ_OK;
}

bool outbound_backlog_should_pause_uploads(struct db *db, int64_t *last_allowed_ms)
{
    const int64_t now_ms = time_to_ms(clock_now()), tick_ms = clock_monotonic_ms();
    bool          waits = false;
    if (tick_ms - *last_allowed_ms < CASE_FILES_PAUSE_MS &&
        any_suit_awaits_case_number(db, now_ms - JUST_APPROVED_MS, INT64_MAX, &waits) == GZ_OK &&
        waits)
        return true;
    *last_allowed_ms = tick_ms;
    return false;
}
