/* Runs the test vectors for the steps that a defendant can take in a lawsuit. It is part of the
 * test command `guzheng calc people`. */
#include "app/people/test_event_json_reader.h"
#include "base/text.h"
#include "compliance/defendant_state_machine.h"
#include "host/json_type_conversions.h"

static const char *const effect_codes[] = {PARTY_EFFECTS(EFFECT_CODE)};
static const char *const steps_online[] = {"service", "mediation", "exchange",
                                           "inquiry", "hearing",   NULL};
/* The names that test vectors use for whether a defendant takes part in the proceedings online.
 * They are in the order of the enum constants, starting at ONLINE_ON. */
static const char *const online_choice_names[] = {"on", "off", "asked"};

static void read_evidence_objection(struct event_field_reader *r, struct defendant_event *e)
{
    static const char *const     aspects[] = {"true", "lawful", "relevant", NULL};
    const json_t                *list = NULL;
    enum evidence_dispute_point *points = event_field_take_list(r, "points", sizeof *points, &list);
    for (; e->points_n < json_array_size(list); e->points_n++)
        points[e->points_n] =
            event_field_as_choice_index(r, json_array_get(list, e->points_n), aspects);
    e->points = points;
    e->disputed_item = event_field_take_nonnegative_integer(r, "item");
    e->evidence_items_n = event_field_take_nonnegative_integer(r, "items");
}

static void read_defendant_submission_event(struct event_field_reader *r, struct defendant_event *e)
{
    static const char *const requests[] = {"appraisal", "postponement", "witness", "order", NULL};
    r->has_error |= text_from_hex(event_field_take_text(r, "sm3"), e->sm3.b, HASH_SIZE) != GZ_OK;
    if (event_has_field(r, "on")) e->day = event_field_take_date(r, "on");
    if (e->kind == PARTY_APPEAL) e->appeal_by = event_field_take_date(r, "until");
    if (e->kind == PARTY_DISPUTE) read_evidence_objection(r, e);
    if (e->kind == PARTY_REQUEST)
        (void)event_field_as_choice_index(r, event_field_take_json_value(r, "what"), requests);
}

static struct defendant_event read_party_event(struct event_field_reader *r)
{
    static const char *const deadlines[] = {"answer", "proof", NULL};
    static const char *const decisions[] = {"on", "off", NULL};
    struct defendant_event   e = {0};
    e.kind = event_field_take_type_and_actor(r, party_rows, &e.by);
    switch (e.kind) {
    case PARTY_SERVE: e.day = event_field_take_date(r, "on"); break;
    case PARTY_EXTEND:
        e.is_evidence_deadline =
            event_field_as_choice_index(r, event_field_take_json_value(r, "what"), deadlines) == 1;
        e.day = event_field_take_date(r, "until");
        break;
    case PARTY_SET_STEP_MODE:
        e.online_consent = ONLINE_ON + event_field_as_choice_index(
                                           r, event_field_take_json_value(r, "way"), decisions);
        [[fallthrough]];
    case PARTY_AGREE:
    case PARTY_DECLINE:
    case PARTY_BEGIN_STEP:
        e.step =
            event_field_as_choice_index(r, event_field_take_json_value(r, "step"), steps_online);
        break;
    case PARTY_ADMIT:
    case PARTY_DECIDE: e.is_granted = event_field_take_flag(r, "granted"); [[fallthrough]];
    case PARTY_WITHDRAW_DOCUMENT:
    case PARTY_FORWARD: e.document_number = event_field_take_nonnegative_integer(r, "paper"); break;
    case PARTY_CLOSE: break;
    default: read_defendant_submission_event(r, &e);
    }
    return e;
}

static json_t *summarise_defendant_submission_as_json(const struct defendant_document *p)
{
    static const char *const kinds[] = {"answer", "challenge", "dispute", "evidence",
                                        "offer",  "request",   "address", "settlement_reply",
                                        "appeal"};
    static const char *const rulings[] = {"", " granted", " refused"};
    return json_sprintf("%lld %s%s%s%s%s", (long long)p->number, kinds[p->kind],
                        p->is_late ? " late" : "", p->is_after_answer ? " after_answer" : "",
                        p->is_sent ? " sent" : "", rulings[p->ruling]);
}

static json_t *defendant_state_to_json(const struct defendant_litigation_status  *d,
                                       const struct defendant_event_side_effects *effects)
{
    static const char *const states[] = {NULL, "served", "answered", "closed"};
    json_t                  *chosen = json_array(), *papers = json_array();
    for (size_t i = 0; i < ONLINE_STEPS; i++)
        if (d->online_consents[i] != ONLINE_NOT_STATED)
            json_array_append_new(
                chosen, json_sprintf("%s %s", steps_online[i],
                                     online_choice_names[d->online_consents[i] - ONLINE_ON]));
    for (size_t i = 0; i < d->documents_n; i++)
        json_array_append_new(papers, summarise_defendant_submission_as_json(&d->documents[i]));
    return json_pack("{ss? so so so so so so}", "state", states[d->state], "answer_by",
                     json_of_date_or_null(d->answer_by), "proof_by",
                     json_of_date_or_null(d->evidence_by), "ways", chosen, "papers", papers,
                     "forward_by", json_of_date_or_null(deadline_to_forward_defendant_documents(d)),
                     "acts", event_effects_to_json(effect_codes, effects->of, effects->n));
}

enum gz_err defendant_test_vector_run(const json_t *test_vector, struct arena *arena,
                                      json_t *step_results)
{
    const json_t                       *events = json_object_get(test_vector, "events");
    struct defendant_litigation_status *d = arena_alloc(arena, sizeof *d);
    if (d == NULL) return GZ_MEMORY;
    JSON_EACH(event, events) {
        struct event_field_reader           r = {event, .arena = arena};
        struct defendant_event_side_effects effects = {0};
        const struct defendant_event        e = read_party_event(&r);
        const enum event_refusal            no =
            event_fields_all_valid(&r) ? defendant_handle_event(d, &e, &effects) : STEP_FORM;
        json_t *answer =
            no == STEP_ACCEPTED ? defendant_state_to_json(d, &effects) : event_refusal_to_json(no);
        TRY(json_append(step_results, answer));
    }
    return GZ_OK;
}
