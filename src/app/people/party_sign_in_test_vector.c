/* Runs the test vectors of type `entry` for `guzheng calc people`. They test how the parties to a
 * suit and their agents sign in with one-time tickets. */
#include "app/people/test_event_json_reader.h"
#include "compliance/passwordless_sign_in_state_machine.h"
#include "host/json_type_conversions.h"

static const char *const effect_codes[] = {ENTRY_EFFECTS(EFFECT_CODE)};
static const char *const powers[] = {"general", "special", NULL};

static void read_sign_in_ticket_event(struct event_field_reader *r, struct party_sign_in_event *e)
{
    const json_t *list = NULL;
    struct bytes *firms = event_field_take_list(r, "firms", sizeof *firms, &list);
    for (; e->firm_codes_n < json_array_size(list); e->firm_codes_n++)
        firms[e->firm_codes_n] = event_field_as_id_number(r, json_array_get(list, e->firm_codes_n));
    e->firm_codes = firms;
    e->checked_at = event_field_take_time(r, "checked_at");
}

static struct party_sign_in_event read_party_sign_in_event(struct event_field_reader *r)
{
    struct party_sign_in_event e = {0};
    e.kind = event_field_take_type_and_actor(r, entry_rows, &e.by);
    const bool is_of_agent = e.kind >= ENTRY_APPOINT_AGENT;
    if (is_of_agent)
        e.id_number = event_field_as_id_number(r, event_field_take_json_value(r, "agent"));
    else e.ticket = event_field_take_text(r, "ticket");
    if (is_of_agent || e.kind == ENTRY_ISSUE_ACCESS_CODE ||
        (e.kind == ENTRY_OPEN_SESSION && event_has_field(r, "about")))
        e.matter = event_field_take_text(r, "about");
    if (e.kind == ENTRY_ISSUE_TICKET || e.kind == ENTRY_ISSUE_ACCESS_CODE)
        e.id_number = event_field_as_id_number(r, event_field_take_json_value(r, "number"));
    if (e.kind == ENTRY_ISSUE_TICKET) read_sign_in_ticket_event(r, &e);
    if (e.kind == ENTRY_APPOINT_AGENT) {
        e.principal = event_field_as_id_number(r, event_field_take_json_value(r, "principal"));
        e.until = event_field_take_date(r, "until");
        e.powers = event_field_as_choice_index(r, event_field_take_json_value(r, "powers"), powers);
    }
    return e;
}

static enum gz_err read_test_vector_parties(const json_t *test_vector, struct arena *arena,
                                            struct party_sign_in_state *h)
{
    struct event_field_reader  r = {test_vector, .arena = arena};
    const json_t              *list = NULL;
    struct loan_or_case_party *parties =
        event_field_take_list(&r, "parties", sizeof *parties, &list);
    for (; h->parties_n < json_array_size(list); h->parties_n++) {
        struct event_field_reader  row = {.object = json_array_get(list, h->parties_n)};
        struct loan_or_case_party *p = &parties[h->parties_n];
        p->matter = event_field_take_text(&row, "about");
        p->party_role = event_field_take_text(&row, "part");
        p->id_number = event_field_as_id_number(&row, event_field_take_json_value(&row, "number"));
        p->is_closed = event_has_field(&row, "closed") && event_field_take_flag(&row, "closed");
        r.has_error |= !event_fields_all_valid(&row);
    }
    h->parties = parties;
    return r.has_error ? GZ_MALFORMED : GZ_OK;
}

static json_t *format_accessible_case_and_role(struct accessible_loan_or_case s)
{
    if (s.party != NULL)
        return json_sprintf("%.*s %.*s", (int)s.party->matter.n, s.party->matter.p,
                            (int)s.party->party_role.n, s.party->party_role.p);
    return json_sprintf("%.*s agent %s", (int)s.agent->matter.n, s.agent->matter.p,
                        powers[s.agent->powers]);
}

static json_t *party_sign_in_result_json(const struct party_sign_in_result *a)
{
    static const char *const states[] = {NULL,    "issued", "used", "handed",
                                         "asked", "live",   "ended"};
    json_t                  *sees = json_array();
    for (size_t i = 0; i < a->accessible_n; i++)
        json_array_append_new(sees, format_accessible_case_and_role(a->accessible[i]));
    return json_pack("{ss so so}", "state", states[a->state], "sees", sees, "acts",
                     event_effects_to_json(effect_codes, a->effects.of, a->effects.n));
}

enum gz_err party_sign_in_test_vector_run(const json_t *test_vector, struct arena *arena,
                                          json_t *step_results)
{
    const json_t              *events = json_object_get(test_vector, "events");
    const size_t               n = json_array_size(events);
    struct party_sign_in_state h = {.tickets = arena_array(arena, n + 1, sizeof *h.tickets),
                                    .agents = arena_array(arena, n + 1, sizeof *h.agents)};
    TRY(read_test_vector_parties(test_vector, arena, &h));
    struct party_sign_in_result a = {
        .accessible = arena_array(arena, h.parties_n + n + 1, sizeof *a.accessible)};
    if (h.tickets == NULL || h.agents == NULL || a.accessible == NULL) return GZ_MALFORMED;
    for (size_t i = 0; i < n; i++) {
        struct event_field_reader        r = {json_array_get(events, i), .arena = arena};
        const struct party_sign_in_event e = read_party_sign_in_event(&r);
        const enum event_refusal         no =
            event_fields_all_valid(&r) ? party_sign_in_handle_event(&h, &e, &a) : STEP_FORM;
        TRY(json_append(step_results, no == STEP_ACCEPTED ? party_sign_in_result_json(&a)
                                                          : event_refusal_to_json(no)));
    }
    return GZ_OK;
}
