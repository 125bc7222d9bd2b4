/* Runs the test vectors for the state machine of a loan's settlement agreement. It is part of the
 * test command `guzheng calc people`. */
#include "app/people/test_event_json_reader.h"
#include "compliance/settlement_state_machine.h"
#include "host/json_type_conversions.h"

static const char *const effect_codes[] = {SETTLEMENT_EFFECTS(EFFECT_CODE)};

static void read_instalment_plan(struct event_field_reader *r, struct settlement_event *e)
{
    const json_t                 *list = NULL;
    struct settlement_instalment *plan = event_field_take_list(r, "plan", sizeof *plan, &list);
    for (; e->plan_n < json_array_size(list); e->plan_n++) {
        struct event_field_reader row = {.object = json_array_get(list, e->plan_n)};
        plan[e->plan_n].on = event_field_take_date(&row, "on");
        plan[e->plan_n].amount = event_field_take_money(&row, "amount");
        r->has_error |= !event_fields_all_valid(&row);
    }
    e->plan = plan;
    e->owed = event_field_take_money(r, "owed");
}

static struct settlement_event read_settlement_event(struct event_field_reader *r)
{
    static const char *const suits[] = {"none", "draft", "on_its_way", "filed", NULL};
    struct settlement_event  e = {0};
    e.kind = event_field_take_type_and_actor(r, settlement_rows, &e.by);
    switch (e.kind) {
    case SETTLEMENT_PROPOSE: read_instalment_plan(r, &e); break;
    case SETTLEMENT_AGREE:
        e.suit = event_field_as_choice_index(r, event_field_take_json_value(r, "suit"), suits);
        [[fallthrough]];
    case SETTLEMENT_REFUSE:
        e.offer_number = event_field_take_nonnegative_integer(r, "number");
        break;
    case SETTLEMENT_FULFIL:
    case SETTLEMENT_BREACH: e.paid = event_field_take_money(r, "paid"); break;
    case SETTLEMENT_LAPSE: break;
    }
    return e;
}

static json_t *settlement_state_to_json(const struct loan_settlement         *s,
                                        const struct settlement_side_effects *effects)
{
    static const char *const states[] = {NULL,       "offered", "refused", "agreed",
                                         "changing", "kept",    "broken"};
    json_t                  *holds =
        s->plan_in_force.number == 0 ? json_null() : json_integer(s->plan_in_force.number);
    return json_pack("{ss sI so so}", "state", states[s->state], "number",
                     (json_int_t)s->newest_offer.number, "holds", holds, "acts",
                     event_effects_to_json(effect_codes, effects->of, effects->n));
}

enum gz_err settlement_test_vector_run(const json_t *test_vector, struct arena *arena,
                                       json_t *step_results)
{
    const json_t          *events = json_object_get(test_vector, "events");
    struct loan_settlement s = {0};
    JSON_EACH(event, events) {
        struct event_field_reader      r = {event, .arena = arena};
        struct settlement_side_effects effects = {0};
        const struct settlement_event  e = read_settlement_event(&r);
        const enum event_refusal       no =
            event_fields_all_valid(&r) ? settlement_handle_event(&s, &e, &effects) : STEP_FORM;
        json_t *answer = no == STEP_ACCEPTED ? settlement_state_to_json(&s, &effects)
                                             : event_refusal_to_json(no);
        TRY(json_append(step_results, answer));
    }
    return GZ_OK;
}
