#include "litigation/case/hearing_attendance.h"

#include <string.h>

#include "base/beijing.h"
#include "litigation/loan_event.h"
#include "litigation/remand_for_retrial.h"

static const struct {
    /* `name` is the API name of a method of serving documents. `keywords` are the Chinese words
     * that denote it, and the first is its display label. */
    const char *name, *keywords[5];
} service_methods[SERVICE_METHODS] = {
    [SERVICE_UNSTATED] = {"", {""}},
    [SERVICE_DIRECT] = {"direct", {"直接", "当面", "留置"}},
    [SERVICE_POST] = {"post", {"邮寄", "快递", "专递", "EMS"}},
    [SERVICE_ELECTRONIC] = {"electronic", {"电子", "短信", "邮箱", "微信"}},
    [SERVICE_PUBLICATION] = {"publication", {"公告"}},
};

const char *service_method_name(enum service_method method)
{
    return service_methods[method].name;
}

const char *service_method_label(enum service_method method)
{
    return service_methods[method].keywords[0];
}

/* Recognises in free text how a document was served. If the text mentions service by public notice
 * and another method, public notice wins, because it is used only after other methods have
 * failed. */
enum service_method service_method_from_text(const char *text)
{
    for (enum service_method method = SERVICE_PUBLICATION; method > SERVICE_UNSTATED; method--) {
        if (strcmp(text, service_methods[method].name) == 0) return method;
        for (const char *const *word = service_methods[method].keywords; *word != NULL; word++)
            if (strstr(text, *word) != NULL) return method;
    }
    return SERVICE_UNSTATED;
}

enum service_method service_method_of_entry(const struct docket_entry *e)
{
    const bool is_in_text = e->code == DOCKET_SERVED && e->service_method[0] == 0;
    return service_method_from_text(is_in_text ? e->text : e->service_method);
}

const struct docket_entry *docket_find_last_dated_hearing(const struct docket *d)
{
    const struct docket_entry *found = NULL;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_HEARING && e->occurs_on.year != 0) found = e;
    return found;
}

/* Finds the most recently recorded entry on the party's attendance at the hearing. Docket order is
 * not used, because old entries are appended again after the court restores a backup. */
const struct docket_entry *hearing_find_attendance_entry(const struct docket *d,
                                                         struct date hearing_on, int party_number)
{
    const struct docket_entry *found = NULL;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_HEARD && e->party == party_number &&
            days_since_1970_or_zero(e->occurs_on) == days_since_1970_or_zero(hearing_on) &&
            (found == NULL || time_cmp(e->recorded_at, found->recorded_at) >= 0))
            found = e;
    return found;
}

bool last_hearing_has_begun(const struct docket *d, struct time now)
{
    const struct docket_entry *hearing = docket_find_last_dated_hearing(d);
    if (hearing == NULL) return false;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_HEARD &&
            days_since_1970_or_zero(e->occurs_on) == days_since_1970_or_zero(hearing->occurs_on))
            return true;
    return hearing->has_occurs_at ? time_cmp(hearing->occurs_at, now) <= 0
                                  : days_since_1970_or_zero(hearing->occurs_on) <
                                        days_since_1970_or_zero(date_in_beijing(now));
}

/* Whether the summons to this hearing can have come with the served complaint. A hearing that was
 * moved or continued after the service needed a separate summons. */
static bool summons_came_with_complaint(const struct docket *d, const struct docket_entry *hearing,
                                        const struct docket_entry *served)
{
    if (days_since_1970_or_zero(hearing->recorded_on) <= days_since_1970_or_zero(served->on))
        return true;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_HEARING &&
            days_since_1970_or_zero(e->occurs_on) != days_since_1970_or_zero(hearing->occurs_on))
            return false;
    return true;
}

struct summons_service hearing_find_summons_service(const struct docket       *d,
                                                    const struct docket_entry *hearing,
                                                    int                        party_number)
{
    const struct docket_entry *heard =
        hearing_find_attendance_entry(d, hearing->occurs_on, party_number);
    const struct docket_entry *served = docket_find_last_entry(d, DOCKET_BIT(SERVED), party_number);
    if (heard != NULL && heard->result == RESULT_NOT_PRESENT)
        return (struct summons_service){heard->received_on,
                                        service_method_from_text(heard->service_method)};
    const struct docket_entry *remand = remand_find_newest_in_docket(d).remand_entry;
    if (served == NULL || (remand != NULL && docket_entry_precedes(served, remand)))
        return (struct summons_service){0};
    return (struct summons_service){
        summons_came_with_complaint(d, hearing, served) ? served->on : (struct date){0},
        service_method_of_entry(served)};
}
