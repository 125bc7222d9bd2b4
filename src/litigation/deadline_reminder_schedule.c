#include "litigation/deadline_reminder_schedule.h"

#include "litigation/working_day_calendar.h"

enum { MINUTE_S = 60, HOUR_S = 3600, DAY_S = 24 * HOUR_S, EVENING_MINUTE = 18 * 60 };

static const struct {
    int64_t reviewer_s; /* a deadline that stays unseen this long is also sent to reviewers */
    int64_t pause_s;    /* the least time between reminders at this urgency level */
} reminder_levels[] = {
    [REMINDER_YELLOW] = {3 * DAY_S, DAY_S},
    [REMINDER_ORANGE] = {4 * HOUR_S, 4 * HOUR_S},
    [REMINDER_RED] = {15 * MINUTE_S, 15 * MINUTE_S},
};

static struct date current_beijing_day(struct reminder_time_settings times)
{
    return date_in_beijing((struct time){times.now_s, 0});
}

static int64_t beijing_start_of_today_s(struct reminder_time_settings times)
{
    return beijing_midnight(current_beijing_day(times)).s;
}

enum reminder_reason reminder_reason_for_deadline(const struct reminder_deadline *d,
                                                  struct reminder_time_settings   times)
{
    const struct date day = current_beijing_day(times);
    const int64_t     minute = (times.now_s - beijing_start_of_today_s(times)) / MINUTE_S;
    const int64_t     today = date_to_days(day), last = date_to_days(d->due_on);
    const int64_t     next = date_to_days(period_end_moved_to_working_day(day, 1).date);
    const bool        is_worked = date_to_days(first_working_day_on_or_after(day).date) == today;
    const bool        has_begun =
        last == today && d->hearing_start_minute > 0 && minute >= d->hearing_start_minute;
    const bool can_be_saved = !d->is_preserved_by_suit && last >= today;
    const bool is_last_chance = can_be_saved && last < next;

    if (minute < times.earliest_send_minute || has_begun) return REMINDER_NONE;
    if (is_last_chance && minute >= times.final_reminder_minute && (is_worked || last == today))
        return REMINDER_LAST_CALL;
    if (is_worked && can_be_saved && next > today + 1 && last > today && last <= next)
        return REMINDER_BEFORE_DAYS_OFF;
    const bool is_office_time = is_worked && minute < EVENING_MINUTE;
    const bool is_urgent = d->urgency == REMINDER_RED && (is_worked || is_last_chance);
    return (is_office_time || is_urgent) && !d->is_seen_by_staff ? REMINDER_UNSEEN : REMINDER_NONE;
}

int64_t reminder_get_unseen_since_time(const struct reminder_deadline *d,
                                       struct reminder_time_settings   times)
{
    if (d->is_seen_by_staff) return 0;
    return d->unseen_since_s != 0 ? d->unseen_since_s : times.now_s;
}

static bool should_remind_recipient(const struct reminder_deadline  *d,
                                    const struct reminder_recipient *r, enum reminder_reason reason,
                                    struct reminder_time_settings times)
{
    if (r->account == 0 || r->account == d->responsible_account ||
        (r->can_draft && d->responsible_account == 0))
        return true;
    if (!r->can_review) return false;
    const int64_t since_s = reminder_get_unseen_since_time(d, times);
    return reason == REMINDER_LAST_CALL ||
           (since_s != 0 && times.now_s - since_s >= reminder_levels[d->urgency].reviewer_s);
}

enum reminder_send_decision reminder_decide_when_to_send(const struct reminder_deadline  *d,
                                                         const struct reminder_recipient *r,
                                                         struct reminder_time_settings    times)
{
    const enum reminder_reason reason = reminder_reason_for_deadline(d, times);
    const int64_t              midnight_s = beijing_start_of_today_s(times);
    const int64_t call_s = midnight_s + (int64_t)times.final_reminder_minute * MINUTE_S;
    if (reason == REMINDER_NONE || !should_remind_recipient(d, r, reason, times))
        return REMINDER_SILENT;
    if (r->reminded_at_s >= (reason == REMINDER_LAST_CALL ? call_s : midnight_s))
        return REMINDER_SILENT;
    const enum reminder_urgency pace = reason == REMINDER_UNSEEN ? d->urgency : REMINDER_RED;
    const bool has_paused = times.now_s - r->last_message_at_s >= reminder_levels[pace].pause_s;
    return r->last_message_at_s < midnight_s || has_paused ? REMINDER_NOW
                                                           : REMINDER_WITH_NEXT_MESSAGE;
}
