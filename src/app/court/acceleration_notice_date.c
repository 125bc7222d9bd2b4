#include "app/court/acceleration_notice_date.h"

#include "host/json_member.h"

/* The complaint has no field for the day on which the acceleration notice was delivered, so it is
 * extracted from the statement of facts: "通知于2026年10月24日送达". */
struct bytes acceleration_notice_day_text(const json_t *elements)
{
    static const char before[] = "通知于";
    const char       *from = strstr(json_member_str(elements, "facts_text"), before);
    const char       *end = from == NULL ? NULL : strstr(from, "送达");
    if (end == NULL) return (struct bytes){0};
    from += strlen(before);
    const struct bytes day = {(const uint8_t *)from, (size_t)(end - from)};
    return day.n < sizeof "2026年10月24日" && *from >= '0' && *from <= '9' ? day
                                                                           : (struct bytes){0};
}
