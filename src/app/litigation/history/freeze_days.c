#include "app/litigation/history/freeze_days.h"

#include <string.h>

#include "app/evidence/enter_record_by_hand.h"
#include "base/case_number.h"
#include "document/imported_record.h"
#include "host/json_type_conversions.h"

#define ON_DECISIONS                                                                               \
    (ON(DECIDED) | ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED) | ON(APPEAL_DECIDED) |              \
     ON(FINAL_SERVED) | ON(EFFECTIVE))

/* An imported entry's reason begins with its batch and its row, in brackets. */
static bool is_of_same_row(const struct manual_entry *a, const struct manual_entry *b)
{
    const char *end = strstr(a->reason, "）");
    return bytes_starts(bytes_str(a->reason), BYTES_LIT(IMPORT_REASON_FRONT)) && end != NULL &&
           strncmp(a->reason, b->reason, (size_t)(end - a->reason)) == 0;
}

static bool is_presumed_from(const struct manual_entry *e, const struct manual_entry *application)
{
    return e->kind == EVENT_EFFECTIVE && !date_is_known(e->on) &&
           json_member_bytes(e->field_values, "until").n == 0 && is_of_same_row(application, e);
}

static struct date day_of_application(const struct manual_entry *e)
{
    const char *text = strstr(e->reason, ENFORCED_ON_FRONT);
    struct date day = e->on;
    if (date_is_known(day) || text == NULL) return day;
    return date_decode(bytes_str(text + strlen(ENFORCED_ON_FRONT)), &day) == GZ_OK ? day : e->on;
}

static bool has_orders_or_transfers(const struct loan_facts *f, const char *suit)
{
    LOAN_RECORD_EACH(r, f) {
        const struct bytes event = voucher_recorded(r, BYTES_LIT("event"));
        if (record_is_current_and_of_kind(f, r, JUDGMENT_KIND) &&
            bytes_equal_c_string(loan_field_value(f, r, "suit"), suit) &&
            (bytes_eq(event, BYTES_LIT("part")) || bytes_eq(event, BYTES_LIT("transfer"))))
            return true;
    }
    return false;
}

/* Only a decision can be enforced, so a later decision proves that the day was the freeze's.
 * Without one, any other sign of an enforcement keeps the application. LAW 民事诉讼法#247 */
static bool is_day_of_freeze(const struct loan_facts *f, const struct manual_entries *entries,
                             const struct manual_entry *application)
{
    const int32_t day = days_since_1970_or_zero(day_of_application(application));
    bool          has_number = false, is_decided_later = false, is_enforced = false;
    POOL_EACH(e, *entries) {
        const loan_event_set kind = ON_KIND(e->kind);
        has_number |= e->kind == EVENT_FILED && is_of_same_row(application, e) &&
                      case_number_type_is_cited(CASE_TYPE_FREEZE, e->reason);
        if (e->state != ENTERED_IN_FORCE || strcmp(e->suit, application->suit) != 0) continue;
        is_enforced |= (kind & (ON_ENFORCEMENT_STEPS | ON(ENFORCEMENT_ENDED))) != 0;
        if ((kind & ON_DECISIONS) == 0 || is_presumed_from(e, application)) continue;
        /* A later import presumes the effect of its own judgment, which has an entry too. */
        if (e->kind == EVENT_EFFECTIVE && !date_is_known(e->on) && !is_of_same_row(application, e))
            continue;
        if (days_since_1970_or_zero(e->on) <= day) return false;
        is_decided_later = true;
    }
    return has_number && day != 0 &&
           (is_decided_later || (!is_enforced && !has_orders_or_transfers(f, application->suit)));
}

void freeze_days_drop_entries(const struct loan_facts *f, struct manual_entries *entries)
{
    for (size_t i = entries->n; i-- > 0;) {
        const struct manual_entry application = entries->all[i];
        if (application.kind != EVENT_ENFORCEMENT || application.state != ENTERED_IN_FORCE ||
            !is_day_of_freeze(f, entries, &application))
            continue;
        size_t kept_n = 0;
        POOL_EACH(e, *entries)
            if (strcmp(e->first_record, application.first_record) != 0 &&
                !is_presumed_from(e, &application))
                entries->all[kept_n++] = *e;
        i = entries->n = kept_n;
    }
}
