#include "app/procedure/compliance_case_forms.h"

static unsigned read_choice_field_index(struct event_field_reader *r, const struct form_field *f)
{
    const struct bytes code = event_field_take_text(r, f->key);
    for (unsigned i = 0; f->choices[i].word != NULL; i++)
        if (bytes_eq(code, bytes_str(f->choices[i].code))) return i;
    r->has_error = true;
    return 0;
}

static void read_account_names(struct event_field_reader *r, const json_t *list,
                               struct account_names *out)
{
    r->has_error |= !json_is_array(list) || json_array_size(list) > PROCEDURE_AGAINST_MAX;
    for (size_t i = 0; !r->has_error && i < json_array_size(list); i++)
        out->of[out->n++] = event_field_as_login_name(r, json_array_get(list, i));
}

static bool parse_incident_facts(const json_t *object, int64_t *out)
{
    struct event_field_reader r = {.object = object};
    for (size_t i = 0; i < INCIDENT_FACTS; i++) {
        const struct incident_fact_definition *f = &incident_facts[i];
        if (!event_has_field(&r, f->key)) continue;
        out[i] = f->is_flag ? event_field_take_flag(&r, f->key)
                            : event_field_take_nonnegative_integer(&r, f->key);
    }
    return json_is_object(object) && event_fields_all_valid(&r) &&
           out[INCIDENT_FACT_ORDERED] < INCIDENT_LOWEST_GRADE;
}

static void read_compliance_event_field(struct event_field_reader           *r,
                                        const struct compliance_event_field *m,
                                        struct procedure_event              *e)
{
    const struct form_field *f = &m->field;
    switch (m->slot) {
    case SLOT_REASON: break;
    case SLOT_CHOICE: e->choice = read_choice_field_index(r, f); break;
    case SLOT_METHOD: e->method = read_choice_field_index(r, f); break;
    case SLOT_LOSS: e->has_loss = event_field_take_flag(r, f->key); break;
    case SLOT_MONEY:
        e->fen = money_fen(event_field_take_money(r, f->key));
        r->has_error |= e->fen == 0 && !f->may_be_zero;
        break;
    case SLOT_INTEGER:
        e->whole_number = event_field_take_nonnegative_integer(r, f->key);
        r->has_error |= f->max != 0 && e->whole_number > f->max;
        break;
    case SLOT_DAY: {
        const struct date day = event_field_take_date(r, f->key);
        if (!r->has_error) e->day = date_to_days(day);
        break;
    }
    case SLOT_TIME: e->discovered_s = event_field_take_time(r, f->key).s; break;
    case SLOT_ASSIGNEE:
        e->assignee = event_field_as_login_name(r, event_field_take_json_value(r, f->key));
        break;
    case SLOT_AGAINST:
        read_account_names(r, event_field_take_json_value(r, f->key), &e->accused_accounts);
        break;
    case SLOT_CLEARED:
        read_account_names(r, event_field_take_json_value(r, f->key), &e->cleared_accounts);
        break;
    case SLOT_INCIDENT_FACTS:
        if (!parse_incident_facts(event_field_take_json_value(r, f->key), e->facts))
            r->has_error = true;
        break;
    default: (void)event_field_take_text(r, f->key);
    }
}

struct procedure_event compliance_event_decode(enum procedure_kind        kind,
                                               struct event_field_reader *r)
{
    struct procedure_event e = {0};
    e.kind = event_field_take_type_and_actor(r, procedure_machines[kind]->event_rules, &e.by);
    const struct compliance_event_form *form = &procedure_tables[kind].forms[e.kind];
    for (const struct compliance_event_field *m = form->fields; m->field.key != NULL; m++)
        if (!m->field.is_optional || event_has_field(r, m->field.key))
            read_compliance_event_field(r, m, &e);
    return e;
}
