#include "api/evidence/log_status_json.h"

#include <string.h>

#include "host/json_object_builder.h"
#include "witness/log_cosigning_time.h"

void log_seen_take(const struct bank *bank, struct log_seen *out)
{
    out->courts.n = 0;
    log_service_status(bank->log, &out->log);
    if (bank->members != NULL) member_watch_get(bank->members, &out->courts);
}

static const char *log_state_name(enum log_state s)
{
    /* The API's names for the states of the evidence log. Two internal states share the name
     * "asking", because in both the log accepts nothing yet. */
    static const char *const names[] = {"asking", "running", "contradicted", "failed", "asking"};
    return names[s];
}

static json_t *unix_time_or_null_json(int64_t unix_seconds)
{
    return unix_seconds == 0 ? json_null() : json_integer((json_int_t)unix_seconds);
}

static const struct polled_witness_status *find_polled_court_by_name(
    const struct members_seen *seen, const char *name)
{
    for (size_t i = 0; i < seen->n; i++)
        if (strcmp(seen->members[i].name, name) == 0) return &seen->members[i];
    return NULL;
}

static json_t *witness_status_json(const struct log_witness_status    *witness,
                                   const struct polled_witness_status *polled)
{
    const uint64_t size =
        polled != NULL && polled->size > witness->size ? polled->size : witness->size;
    const char *state = NULL;
    if (polled != NULL && !polled->is_reachable) state = "silent";
    else if (polled != NULL) state = polled->is_behind ? "behind" : "level";
    return json_pack("{s:s, s:I, s:I, s:b, s:s?, s:o, s:s}", "name", witness->name, "size",
                     (json_int_t)size, "failures_in_a_row", (json_int_t)witness->failures_in_a_row,
                     "refused", (int)witness->refused, "state", state, "silent_since",
                     unix_time_or_null_json(polled == NULL ? 0 : polled->unreachable_since_s),
                     "standing",
                     log_standing_word(polled == NULL ? LOG_ACTIVE : polled->membership_state));
}

json_t *log_seen_json(const struct bank *bank, const struct log_seen *snapshot)
{
    const struct log_status *s = &snapshot->log;
    const struct policy     *policy = log_service_policy(bank->log);
    const unsigned           needed = policy_witness_quorum_size(policy);
    const struct bytes       self_signer = log_self_signer(bank->log);
    json_t                  *witnesses = json_array();
    for (size_t i = 0; i < s->witnesses_n; i++)
        (void)json_array_append_new(
            witnesses,
            witness_status_json(&s->witnesses[i], find_polled_court_by_name(&snapshot->courts,
                                                                            s->witnesses[i].name)));
    return JSON_OBJECT_OF(
        PUT("state", log_state_name(s->state)), PUT("size", s->size),
        PUT("published_size", s->published_size), PUT("quorum_time", s->quorum_time),
        PUT("conflicts", s->conflicts), PUT("witnesses", witnesses),
        PUT("has_quorum",
            snapshot->courts.n == 0 ? json_null() : json_boolean(snapshot->courts.has_quorum)),
        PUT("needed", needed == 0 ? json_null() : json_integer((json_int_t)needed)),
        PUT("waiting_since", unix_time_or_null_json(snapshot->courts.waits_since)),
        PUT_IF(self_signer.n > 0, "self_signer", self_signer),
        PUT("is_chain", (bool)((int)(policy_count_logs(policy) > 1))));
}
