/* Runs the test vectors for the life cycle of staff accounts and for one-time codes (TOTP). It is
 * part of the test command `guzheng calc people`. */
#include <stdio.h>

#include "app/people/test_event_json_reader.h"
#include "compliance/staff_account_state_machine.h"
#include "host/json_type_conversions.h"
#include "host/totp.h"

static const char *const effect_codes[] = {ACCOUNT_EFFECTS(EFFECT_CODE)};

enum { TO_THE_SECOND = 19 };

enum gz_err totp_test_vector_run(const json_t *test_vector, json_t **out)
{
    static const char *const  refusals[] = {NULL, "form", "wrong", "used"};
    struct event_field_reader r = {.object = test_vector};
    struct totp_secret        secret;
    const struct time         at = event_field_take_time(&r, "at");
    const json_t             *last = json_object_get(test_vector, "last");
    int64_t                   step = json_is_null(last) ? INT64_MIN : json_integer_value(last);
    TRY(totp_secret_decode(event_field_take_text(&r, "secret"), &secret));
    if (r.has_error || !(json_is_null(last) || json_is_integer(last))) return GZ_MALFORMED;
    const enum totp_verdict verdict =
        totp_check(&secret, json_member_bytes(test_vector, "code"), at, &step);
    *out = verdict == TOTP_GOOD ? json_pack("{s{sI}}", "answer", "step", (json_int_t)step)
                                : json_pack("{s{ss}}", "answer", "refused", refusals[verdict]);
    return GZ_OK;
}

static void copy_text_field(struct event_field_reader *r, struct bytes text, char *out, size_t size)
{
    r->has_error |= text.n >= size;
    if (text.n > 0) (void)snprintf(out, size, "%.*s", (int)text.n, (const char *)text.p);
}

static void read_role_and_unit(struct event_field_reader *r, struct bytes top_unit,
                               struct account_event *e)
{
    const char *role = json_string_value(event_field_take_json_value(r, "as"));
    r->has_error |=
        role == NULL || role_parse_account_role(role, &e->post.role) != GZ_OK ||
        (STEP_BIT(e->post.role) &
         (account_invitable_roles(true) | account_invitable_roles(false))) == 0 ||
        (e->kind == ACCOUNT_CREATE_FIRST && !account_role_is_administrator(e->post.role));
    copy_text_field(r,
                    e->kind == ACCOUNT_CREATE_FIRST ? top_unit : event_field_take_text(r, "unit"),
                    e->post.unit, sizeof e->post.unit);
}

/* Reads the login names of the two people who authorise an account's emergency reset. If the list
 * does not have exactly two names, none is stored, and the state machine rejects the event. */
static void read_emergency_reset_users(struct event_field_reader *r, struct account_event *e)
{
    const json_t *list = event_field_take_json_value(r, "two");
    r->has_error |= !json_is_array(list);
    for (size_t i = 0; i < json_array_size(list); i++) {
        const char *name = json_string_value(json_array_get(list, i));
        if (name == NULL || !account_is_valid_login_name(bytes_str(name))) r->has_error = true;
        else if (json_array_size(list) == COUNT_OF(e->approvers)) e->approvers[i] = bytes_str(name);
    }
}

static struct account_event read_account_event(struct event_field_reader *r, struct bytes top_unit)
{
    struct account_event e = {0};
    e.kind = event_field_take_type_and_actor(r, account_rows, &e.by);
    const bool is_new = e.kind == ACCOUNT_CREATE_FIRST || e.kind == ACCOUNT_INVITE;
    if (is_new)
        copy_text_field(r, event_field_as_id_number(r, event_field_take_json_value(r, "person")),
                        e.number, sizeof e.number);
    if (is_new || e.kind == ACCOUNT_MOVE) read_role_and_unit(r, top_unit, &e);
    if (e.kind == ACCOUNT_EMERGENCY_RESET) read_emergency_reset_users(r, &e);
    if (e.kind == ACCOUNT_TRAIN) {
        const struct date until = event_field_take_date(r, "until");
        if (!r->has_error) e.trained_until = date_to_days(until);
    }
    return e;
}

static json_t *invitation_or_lock_expiry_json(const struct staff_account_status *a)
{
    char at[TIME_TEXT_SIZE];
    if (a->state == ACCOUNT_INVITED) return json_of_date_or_null(date_of_days(a->invited_until));
    if (a->state != ACCOUNT_LOCKED) return json_null();
    return json_sprintf("%.*s+08:00", TO_THE_SECOND,
                        time_encode((struct time){a->locked_until_s, 0}, BEIJING_MINUTES, at));
}

static json_t *account_state_and_effects_json(const struct staff_account_status       *a,
                                              const struct account_event_side_effects *effects)
{
    static const char *const states[] = {NULL,     "asked",  "invited", "active",
                                         "locked", "asleep", "left"};
    static const char *const requests[] = {NULL, "invite", "move", "reset"};
    json_t                  *trained =
        a->trained_until == 0 ? json_null() : json_of_date_or_null(date_of_days(a->trained_until));
    return json_pack("{ss ss ss so ss? so so}", "state", states[a->state], "role",
                     role_name(a->post.role), "unit", a->post.unit, "until",
                     invitation_or_lock_expiry_json(a), "asked", requests[a->pending_request],
                     "trained", trained, "acts",
                     event_effects_to_json(effect_codes, effects->of, effects->n));
}

enum gz_err account_test_vector_run(const json_t *test_vector, struct arena *arena,
                                    json_t *step_results)
{
    struct event_field_reader    whole = {test_vector, .arena = arena};
    const json_t                *events = NULL;
    struct staff_account_status *all =
        event_field_take_list(&whole, "events", sizeof *all, &events);
    struct staff_account_roster roster = {.name = event_field_take_text(&whole, "house"),
                                          .all = all};
    if (whole.has_error) return GZ_MALFORMED;
    JSON_EACH(event, events) {
        struct event_field_reader         r = {event, .arena = arena};
        struct account_event_side_effects effects = {0};
        const struct account_event        e = read_account_event(&r, roster.name);
        struct staff_account_status      *fresh = &all[roster.n], *a = all;
        *fresh = (struct staff_account_status){0};
        copy_text_field(&r, event_field_take_text(&r, "account"), fresh->name, sizeof fresh->name);
        r.has_error |= !account_is_valid_login_name(bytes_str(fresh->name));
        while (strcmp(a->name, fresh->name) != 0) a++;
        const enum event_refusal no =
            event_fields_all_valid(&r) ? account_handle_event(&roster, a, &e, &effects) : STEP_FORM;
        if (fresh->state != ACCOUNT_NONE) roster.n++;
        json_t *answer = no == STEP_ACCEPTED ? account_state_and_effects_json(a, &effects)
                                             : event_refusal_to_json(no);
        TRY(json_append(step_results, answer));
    }
    return GZ_OK;
}
