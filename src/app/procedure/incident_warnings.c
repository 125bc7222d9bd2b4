#include "app/procedure/incident_warnings.h"

#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct incident_warnings incident_warnings_of(const struct compliance_case *f)
{
    DEFER(json_unref) json_t *persons = json_object();
    struct incident_warnings  w = {incident_affects_data(&f->state_machine.incident),
                                   .untold_reason = ""};
    for (size_t i = 0; i < json_array_size(f->events); i++) {
        const json_t  *event = json_array_get(f->events, i);
        const unsigned kind = compliance_case_event_at(f, i).kind;
        const char    *person = json_member_str(event, "person");
        if (kind == INCIDENT_CLOSE) w.untold_reason = json_member_str(event, "untold_reason");
        if (kind != INCIDENT_WARN) continue;
        if (person[0] == 0) w.leaves_customers_untold = false;
        else json_object_set_new(persons, person, json_true());
    }
    w.persons_told = json_object_size(persons);
    return w;
}
