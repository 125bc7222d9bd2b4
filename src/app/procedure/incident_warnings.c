#include "app/procedure/incident_warnings.h"

#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static bool affects_more_data(const struct procedure *before, const struct procedure_event *e)
{
    for (size_t i = 0; i < INCIDENT_FACTS; i++)
        if (incident_facts[i].concerns_data && e->facts[i] > before->incident.facts[i]) return true;
    return false;
}

struct incident_warnings incident_warnings_of(const struct compliance_case *f)
{
    DEFER(json_unref) json_t *persons = json_object();
    struct incident_warnings  w = {.untold_reason = ""};
    struct procedure          p = {.kind = PROCEDURE_INCIDENT};
    bool                      has_warned = false;
    for (size_t i = 0; i < json_array_size(f->events); i++) {
        const json_t                *event = json_array_get(f->events, i);
        const struct procedure_event e = compliance_case_event_at(f, i);
        const char                  *person = json_member_str(event, "person");
        if (affects_more_data(&p, &e)) {
            w.leaves_customers_untold = true;
            w.has_outgrown_warning = has_warned;
            json_object_clear(persons);
        }
        (void)procedure_apply_event(&p, &e);
        if (e.kind == INCIDENT_CLOSE) w.untold_reason = json_member_str(event, "untold_reason");
        if (e.kind != INCIDENT_WARN) continue;
        has_warned = true;
        if (person[0] == 0) w.leaves_customers_untold = false;
        else json_object_set_new(persons, person, json_true());
    }
    w.persons_told = json_object_size(persons);
    return w;
}
