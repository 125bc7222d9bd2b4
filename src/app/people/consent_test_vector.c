/* Runs the test vectors for the rules on customers' consents. It is part of the test command
 * `guzheng calc people`. */
#include "app/people/test_event_json_reader.h"
#include "compliance/consent_state_machine.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static const char *const effect_codes[] = {CONSENT_EFFECTS(EFFECT_CODE)};

static struct consent_items read_consent_items_field(struct event_field_reader *r, const char *name)
{
    const json_t        *list = NULL;
    struct consent_items items = {.all = event_field_take_list(r, name, sizeof *items.all, &list)};
    for (; items.n < json_array_size(list); items.n++) {
        DEFER(json_unref) json_t *one = json_pack("{sO}", name, json_array_get(list, items.n));
        struct event_field_reader item = {.object = one};
        items.all[items.n] = event_field_take_text(&item, name);
        r->has_error |= item.has_error;
    }
    return items;
}

static struct published_agreement_versions read_published_agreements_field(
    struct event_field_reader *r)
{
    const json_t                       *list = NULL;
    struct published_agreement_versions texts = {
        .all = event_field_take_list(r, "texts", sizeof *texts.all, &list)};
    for (; texts.n < json_array_size(list); texts.n++) {
        struct event_field_reader row = {json_array_get(list, texts.n), .arena = r->arena};
        struct agreement_version *t = &texts.all[texts.n];
        t->agreement = event_field_as_choice_index(
            &row, event_field_take_json_value(&row, "agreement"), agreement_keys);
        t->version = event_field_take_text(&row, "version");
        t->sm3 = event_field_take_text(&row, "sm3");
        t->effective_on = event_field_take_date(&row, "from");
        t->required_items = read_consent_items_field(&row, "needed");
        t->optional_items = read_consent_items_field(&row, "free");
        r->has_error |= !event_fields_all_valid(&row);
    }
    return texts;
}

static struct consent_event read_consent_event(struct event_field_reader *r)
{
    struct consent_event e = {0};
    e.kind = event_field_take_type_and_actor(r, consent_rows, &e.by);
    if (e.kind < CONSENT_OPEN_REQUEST)
        e.agreement = event_field_as_choice_index(r, event_field_take_json_value(r, "agreement"),
                                                  agreement_keys);
    if (e.kind == CONSENT_SHOW) {
        e.version = event_field_take_text(r, "version");
        e.sm3 = event_field_take_text(r, "sm3");
    } else if (e.kind == CONSENT_GIVE) {
        e.items = read_consent_items_field(r, "items");
        if (event_has_field(r, "until")) e.until = event_field_take_date(r, "until");
    } else if (e.kind == CONSENT_OPEN_REQUEST) {
        e.request_type = event_field_as_choice_index(r, event_field_take_json_value(r, "what"),
                                                     data_request_type_keys);
        (void)event_field_take_text(r, "text");
    } else if (e.kind == CONSENT_ANSWER_REQUEST) {
        e.outcome = event_field_as_choice_index(r, event_field_take_json_value(r, "outcome"),
                                                data_request_result_keys);
        e.has_ground = event_has_field(r, "ground") && event_field_take_text(r, "ground").n > 0;
    }
    return e;
}

struct consent_test_state {
    struct customer_consents             machine;
    /* The status of each request about personal data, indexed by request number, from 1. */
    struct personal_data_request_status *requests;
    int64_t                              requests_n;
};

static json_t *run_consent_event(struct consent_test_state *l, struct event_field_reader *r)
{
    struct customer_consents         *c = &l->machine;
    struct consent_event_side_effects effects = {0}, stops = {0};
    const struct consent_event        e = read_consent_event(r);
    int64_t                           number =
        e.kind == CONSENT_ANSWER_REQUEST ? event_field_take_nonnegative_integer(r, "number") : 0;
    if (!event_fields_all_valid(r)) return event_refusal_to_json(STEP_FORM);
    c->request = l->requests[number <= l->requests_n ? number : 0];
    const enum event_refusal refusal = consent_handle_event(c, &e, &effects);
    if (refusal != STEP_ACCEPTED) return event_refusal_to_json(refusal);
    const char *state = grant_state_keys[c->of[e.agreement].state];
    if (e.kind == CONSENT_PREVIEW_WITHDRAWAL)
        consent_list_effects_of_withdrawal(c, e.agreement, &stops);
    if (e.kind == CONSENT_OPEN_REQUEST) number = ++l->requests_n;
    if (number != 0) {
        l->requests[number] = c->request;
        state = c->request.state == DATA_REQUEST_PENDING ? "open" : "closed";
    }
    json_t *due = e.kind == CONSENT_OPEN_REQUEST
                      ? json_of_date_or_null(personal_data_request_deadline(&c->request))
                      : json_null();
    return json_pack("{ss so so so so}", "state", state, "number",
                     number == 0 ? json_null() : json_integer(number), "due", due, "effects",
                     event_effects_to_json(effect_codes, stops.of, stops.n), "acts",
                     event_effects_to_json(effect_codes, effects.of, effects.n));
}

enum gz_err consent_test_vector_run(const json_t *test_vector, struct arena *arena,
                                    json_t *step_results)
{
    const json_t             *events = json_object_get(test_vector, "events");
    struct event_field_reader head = {test_vector, .arena = arena};
    struct consent_test_state l = {.machine.texts = read_published_agreements_field(&head)};
    l.machine.is_contract_active = event_field_take_flag(&head, "runs");
    l.requests = arena_array(arena, json_array_size(events) + 1, sizeof *l.requests);
    if (head.has_error || l.requests == NULL) return GZ_MALFORMED;
    JSON_EACH(event, events) {
        struct event_field_reader r = {event, .arena = arena};
        TRY(json_append(step_results, run_consent_event(&l, &r)));
    }
    return GZ_OK;
}
