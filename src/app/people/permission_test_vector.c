#include "app/people/permission_test_vector.h"

#include <stdio.h>

#include "app/people/test_event_json_reader.h"
#include "compliance/closed_units.h"
#include "compliance/sensitive_action_prerequisites.h"
#include "compliance/hide_small_statistics_groups.h"
#include "host/json_type_conversions.h"

/* ASKER is the account ID given to the user whose permission a test case checks. Test cases
 * identify accounts only by name. */
enum { ASKER = 1, LINE_LIST_MAX = 1000 };

static enum role read_test_vector_role(const json_t *user_json)
{
    if (json_member_is(user_json, "role", "customer")) return ROLE_BORROWER;
    for (enum role role = ROLE_NOBODY; role < ROLES; role++)
        if (json_member_is(user_json, "role", role_name(role))) return role;
    return ROLE_NOBODY;
}

static struct permission_target read_permission_target(const json_t *target_json,
                                                       const json_t *requester, enum act other_than)
{
    struct permission_target target = {.unit = bytes_str(json_member_str(target_json, "unit"))};
    const json_t            *actors = json_object_get(target_json, "did");
    if (json_equal(json_object_get(target_json, "owner"), requester)) target.owner = ASKER;
    if (other_than != ACT_NONE &&
        json_equal(json_object_get(actors, permission_of(other_than)->name), requester))
        target.earlier_actor = ASKER;
    JSON_EACH(person, json_object_get(target_json, "people"))
        if (json_equal(person, requester)) target.involves_requester = true;
    return target;
}

static enum gz_err check_training_reason_and_totp(const json_t                    *test_vector,
                                                  const struct permission_request *p,
                                                  enum permission_verdict         *out)
{
    struct event_field_reader     who = {.object = json_object_get(test_vector, "who")};
    struct sensitive_action_facts facts = {.reason = json_member_bytes(test_vector, "reason")};
    struct time                   earlier[LINE_LIST_MAX];
    const json_t                 *at;
    size_t                        n;
    TRY(time_decode(bytes_str(json_member_str(test_vector, "at")), &facts.now));
    if (event_has_field(&who, "trained"))
        facts.trained_until = event_field_take_date(&who, "trained");
    if (event_has_field(&who, "code_at"))
        facts.one_time_code_at = event_field_take_time(&who, "code_at");
    if (event_has_field(&who, "code"))
        facts.has_one_time_code = event_field_take_flag(&who, "code");
    if (who.has_error) return GZ_MALFORMED;
    json_array_foreach(json_object_get(test_vector, "earlier"), n, at) {
        if (n == LINE_LIST_MAX || !json_is_string(at)) return GZ_MALFORMED;
        TRY(time_decode(bytes_str(json_string_value(at)), &earlier[n]));
    }
    *out = action_check_prerequisites(p, &facts);
    if (*out == VERDICT_ALLOWED && action_exceeds_rate_limit(p->act, facts.now, earlier, n))
        *out = VERDICT_LIMIT;
    return GZ_OK;
}

static enum gz_err make_test_answer_json(const char *name, const char *value, json_t **out)
{
    return json_assign_or_fail_if_null(out, json_pack("{s{ss}}", "answer", name, value));
}

enum gz_err permission_test_vector_run(const json_t *test_vector, json_t **out)
{
    static const char *const shown[] = {[SHOWS_NOTHING] = "nothing",
                                        [SHOWS_MASKED] = "masked",
                                        [SHOWS_CLEAR] = "clear",
                                        [SHOWS_OWN] = "own"};
    const json_t            *who = json_object_get(test_vector, "who"),
                 *target_json = json_object_get(test_vector, "thing");
    struct closed_sub_branches closed = {0};
    struct permission_request  p = {
        .act = permission_find_action_by_name(json_member_bytes(test_vector, "act")),
        .role = read_test_vector_role(who),
        .account = ASKER,
        .head_branch = bytes_str(json_member_str(test_vector, "house")),
        .closed = &closed};
    const char *name;
    json_t     *successor;
    if (!json_is_object(who)) return GZ_MALFORMED;
    if (p.act == ACT_NONE) return make_test_answer_json("refused", "unknown", out);
    (void)snprintf(p.unit, sizeof p.unit, "%s", json_member_str(who, "unit"));
    json_object_foreach(json_object_get(test_vector, "successors"), name, successor) {
        if (!json_is_string(successor) ||
            closed_sub_branches_add(&closed, bytes_str(name),
                                    bytes_str(json_string_value(successor))) != GZ_OK)
            return GZ_MALFORMED;
    }
    const struct permission_target thing = read_permission_target(
        target_json, json_object_get(who, "account"), permission_of(p.act)->other_than);
    enum permission_verdict verdict = permission_check(&p, target_json == NULL ? NULL : &thing);
    if (verdict == VERDICT_ALLOWED) TRY(check_training_reason_and_totp(test_vector, &p, &verdict));
    if (verdict != VERDICT_ALLOWED)
        return make_test_answer_json("refused", permission_verdict_name(verdict), out);
    return make_test_answer_json("shows", shown[permission_personal_data_visibility(&p)], out);
}

enum gz_err small_group_suppression_test_run(const json_t *test_vector, json_t **out)
{
    const json_t *groups = json_object_get(test_vector, "groups"), *group;
    int64_t       persons[LINE_LIST_MAX] = {0};
    bool          is_hidden[LINE_LIST_MAX];
    size_t        i;
    if (!json_is_array(groups) || json_array_size(groups) > LINE_LIST_MAX) return GZ_MALFORMED;
    json_array_foreach(groups, i, group) {
        struct event_field_reader r = {.object = group};
        (void)event_field_take_text(&r, "name");
        persons[i] = event_field_take_nonnegative_integer(&r, "persons");
        if (!event_fields_all_valid(&r)) return GZ_MALFORMED;
    }
    const bool has_total =
        statistics_hide_small_groups(persons, json_array_size(groups), is_hidden);
    json_t *hidden = json_array();
    json_array_foreach(groups, i, group)
        if (is_hidden[i]) json_array_append(hidden, json_object_get(group, "name"));
    return json_assign_or_fail_if_null(
        out, json_pack("{s{so sb}}", "answer", "hidden", hidden, "total", has_total));
}
