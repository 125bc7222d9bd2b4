#include "api/litigation/loan/record_field_labels.h"

#include "app/procedure/compliance_case_forms.h"
#include "litigation/suit_field_schema.h"
#include "store/people/user_account.h"

static const char *const internal_fields[][2] = {
    {"case.claim", "evidence_list"},
    {"case.complaint", "evidence_list"},
    {"case.event", "event right parties notes things court_days"},
    {"case.exhibit", "records terms"},
    {"case.judgment",
     "event runs instalments on_default delay liable way runs_until bases accrues operative"},
    {"case.ledger", "parties securities assignment"},
    {"case.scan", "read.fields"},
    {"evidence.correction", "field"},
    {"image.recognition", "read.fields"},
    {"loan.tally", "matters"},
    {"operation.step", "details"},
};

bool record_field_is_internal(struct bytes kind, struct bytes field)
{
    for (size_t i = 0; i < COUNT_OF(internal_fields); i++)
        if (bytes_eq(kind, bytes_str(internal_fields[i][0])))
            return spaced_list_contains_word(bytes_str(internal_fields[i][1]), field);
    return false;
}

static const char *workflow_event_label(enum procedure_kind kind, struct bytes code)
{
    const struct state_machine_event_rule *rows = procedure_machines[kind]->event_rules;
    for (size_t i = 0; rows[i].name != NULL; i++)
        if (bytes_eq(code, bytes_str(rows[i].name))) return procedure_tables[kind].forms[i].label;
    return NULL;
}

static const char *workflow_state_label(const struct compliance_case_type *definition,
                                        struct bytes                       code)
{
    for (const struct compliance_state_info *s = definition->states;
         s < definition->states + definition->states_n; s++)
        if (s->code != NULL && bytes_eq(code, bytes_str(s->code))) return s->label;
    return NULL;
}

static json_t *workflow_actor_label_json(struct db *db, struct bytes login)
{
    struct account a;
    if (bytes_eq(login, BYTES_LIT("customer"))) return json_string("客户");
    if (bytes_eq(login, BYTES_LIT("timer"))) return json_string("系统");
    return account_get(db, login, &a) == GZ_OK ? json_string(a.person) : NULL;
}

json_t *workflow_step_labels_json(struct db *db, struct workflow_step_codes step)
{
    for (enum procedure_kind kind = 0; kind < PROCEDURE_KINDS; kind++) {
        const struct compliance_case_type *table = &procedure_tables[kind];
        if (!bytes_eq(step.process, bytes_str(table->name))) continue;
        return json_pack("{s:s, s:s*, s:s*, s:o*}", "process", table->label, "event",
                         workflow_event_label(kind, step.event), "state",
                         workflow_state_label(table, step.state), "by",
                         workflow_actor_label_json(db, step.actor));
    }
    return json_object();
}
