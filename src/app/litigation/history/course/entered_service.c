#include "app/litigation/history/course/entered_service.h"

#include "app/litigation/history/course/suit_progress.h"
#include "base/refusal.h"
#include "host/json_member.h"
#include "litigation/case/service.h"

#define SERVICES                                                                                   \
    (ON(SERVED) | ON(JURISDICTION_RULED) | ON(DECISION_SERVED) | ON(APPEAL_SERVED) |               \
     ON(FINAL_SERVED))

static enum service_method chosen_method(const json_t *entry)
{
    return service_method_from_text(json_member_str(entry, "served_by"));
}

bool entered_service_is_publication(enum loan_event_kind kind, const json_t *entry)
{
    if ((SERVICES >> kind & 1) == 0) return false;
    enum service_method method = chosen_method(entry);
    if (method == SERVICE_UNSTATED)
        method = service_method_from_text(json_member_str(entry, "reason"));
    return method == SERVICE_PUBLICATION;
}

static enum domicile domicile_of_served(const struct loan_history *h,
                                        const struct loan_event   *event)
{
    const struct loan_event *domicile = suit_party_domicile_event(h, event->suit, event->party);
    return loan_event_kind_is_in(domicile, ON(ABROAD)) ? DOMICILE_ABROAD : DOMICILE_UNSTATED;
}

static int period_days(const struct loan_history *h, const struct loan_event *event)
{
    return service_publication_days(domicile_of_served(h, event));
}

struct loan_event entered_service_add_period(const struct loan_history *h, const json_t *entry,
                                             struct loan_event event)
{
    if (chosen_method(entry) == SERVICE_PUBLICATION && event.on.year != 0)
        event.on = date_of_days(date_to_days(event.on) + period_days(h, &event));
    return event;
}

static enum loan_event_kind event_of_paper(enum loan_event_kind service)
{
    switch (service) {
    case EVENT_DECISION_SERVED: return EVENT_DECIDED;
    case EVENT_APPEAL_SERVED: return EVENT_APPEALED;
    case EVENT_FINAL_SERVED: return EVENT_APPEAL_DECIDED;
    default: return EVENT_ACCEPTED;
    }
}

/* Returns the day of the newest such paper that existed on the event's day, or else of a later one.
 * The day is absent if none is known. */
static struct date day_of_paper(const struct loan_history *h, const struct loan_event *event)
{
    struct date day = {0};
    POOL_EACH(suit, h->suits)
        if (event->kind == EVENT_FINAL_SERVED && bytes_equal_c_string(event->suit, suit->reference))
            day = suit->course.appeal_decided_on;
    POOL_EACH(e, h->events) {
        if (e->kind != event_of_paper(event->kind) || !bytes_eq(e->suit, event->suit)) continue;
        const struct date own = e->on;
        const bool        existed = own.year != 0 && date_to_days(own) <= date_to_days(event->on);
        if (day.year == 0 || existed) day = own;
    }
    return day;
}

bool entered_service_is_too_early(const struct loan_history *h, const json_t *entry,
                                  const struct loan_event *event)
{
    if (!entered_service_is_publication(event->kind, entry) ||
        chosen_method(entry) != SERVICE_UNSTATED)
        return false;
    const int32_t paper = days_since_1970_or_zero(day_of_paper(h, event));
    return paper != 0 && loan_event_days_since_1970(event) < paper + period_days(h, event);
}

/* The court's own service of the party governs. LAW 民事诉讼法#158, LAW 民事诉讼法#171 */
bool entered_service_doubts_effect(const struct loan_history *h, const struct loan_event *service)
{
    struct date effective_on = {0};
    bool        is_appealable = service->kind == EVENT_DECISION_SERVED;
    POOL_EACH(e, h->events) {
        if (!bytes_eq(e->suit, service->suit)) continue;
        const bool is_served = e->kind == service->kind && bytes_eq(e->party, service->party);
        if (is_served && e->record == NULL) return false;
        if (e->kind == EVENT_EFFECTIVE) effective_on = e->on;
        if (e->kind == EVENT_ACCEPTED && service->kind == EVENT_DECISION_SERVED)
            is_appealable = !loan_event_has_choice_value(e, PROCEDURE_TYPE_SMALL_CLAIM);
    }
    const int days = deadline_length_in_days(LAST_DAY_APPEAL, domicile_of_served(h, service)) + 1;
    return effective_on.year != 0 &&
           date_to_days(effective_on) <
               loan_event_days_since_1970(service) + (is_appealable ? days : 0);
}

enum gz_err entered_service_check(const struct loan_history *h, const json_t *entry,
                                  const struct loan_event *event, struct buf *why)
{
    if (chosen_method(entry) != SERVICE_PUBLICATION) return GZ_OK;
    if (bytes_equal_c_string(event->party, EVENT_BANK))
        return refuse(why, GZ_MALFORMED, "本行不适用公告送达：请核对受送达人和送达方式");
    const struct date paper = day_of_paper(h, event);
    return loan_event_days_since_1970(event) < days_since_1970_or_zero(paper)
               ? refuse_all(why, GZ_MALFORMED, "公告刊登日早于所送达文书的日期 ",
                            iso_date_text_of(paper).text, "：请对照公告核对日期")
               : GZ_OK;
}
