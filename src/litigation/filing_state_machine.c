#include "litigation/filing_state_machine.h"

#include "base/err.h"

/* A condition for a state transition. It tests the stored time until which an earlier request may
 * still take effect at the court: that time is unset (NONE_IN_FLIGHT), set (IN_FLIGHT), in the
 * future (UNEXPIRED) or past (EXPIRED). */
enum in_flight_request_condition { ANY, NONE_IN_FLIGHT, IN_FLIGHT, UNEXPIRED, EXPIRED };

enum filing_transition_effect {
    NOTHING,
    SEND,
    QUERY,
    APPLY_STATUS,  /* applies the filing's status as the court reported it */
    RETRY_LATER,   /* retries later, with exponential backoff */
    SET_IN_FLIGHT, /* stores the time until which the request just sent may still reach the court */
    CLEAR_IN_FLIGHT, /* records that no earlier request can still take effect */
    RESET_TRIES,     /* resets the retry counter */
    /* Forgets the version number of the court's last status report, because the court may restart
     * its numbering. */
    RESET_VERSION,
    RUN_NOW,      /* schedules the next step without a delay */
    AWAIT_EXPIRY, /* waits until earlier requests can no longer take effect at the court */
};

/* The transitions. The first matching row applies, and an event that matches none is ignored. */
static const struct filing_transition {
    enum filing_state                from;
    enum filing_event_kind           event;
    enum in_flight_request_condition in_flight;
    enum filing_state                to;
    enum filing_staff_task           staff_task;
    /* The transition's side effects. They are applied in order, after any task for staff is
     * raised. */
    enum filing_transition_effect    effects[2];
} moves[] = {
    {FILING_READY, FILING_WAIT_OVER, ANY, FILING_SENT, 0, {SEND}},
    {FILING_READY, FILING_STATUS, ANY, FILING_FILED, 0, {APPLY_STATUS}},
    {FILING_READY,
     FILING_CONTENT_CONFLICT,
     ANY,
     FILING_HELD,
     FILING_TASK_CONFLICT,
     {RESET_TRIES, AWAIT_EXPIRY}},
    {FILING_READY, FILING_AMEND, NONE_IN_FLIGHT, FILING_READY, 0, {RESET_TRIES, RUN_NOW}},
    {FILING_READY, FILING_AMEND, IN_FLIGHT, FILING_HELD, FILING_TASK_IN_FLIGHT, {AWAIT_EXPIRY}},
    {FILING_READY, FILING_DROP, NONE_IN_FLIGHT, FILING_DROPPED, 0, {RESET_TRIES}},
    {FILING_READY, FILING_DROP, IN_FLIGHT, FILING_HELD, FILING_TASK_IN_FLIGHT, {AWAIT_EXPIRY}},

    {FILING_SENT, FILING_STATUS, ANY, FILING_FILED, 0, {APPLY_STATUS}},
    {FILING_SENT,
     FILING_CONTENT_CONFLICT,
     ANY,
     FILING_HELD,
     FILING_TASK_CONFLICT,
     {RESET_TRIES, AWAIT_EXPIRY}},
    {FILING_SENT,
     FILING_DEFECTS,
     ANY,
     FILING_HELD,
     FILING_TASK_DEFECTS,
     {RESET_TRIES, AWAIT_EXPIRY}},
    {FILING_SENT, FILING_REFUSED, ANY, FILING_READY, 0, {RETRY_LATER}},
    {FILING_SENT, FILING_LOST, ANY, FILING_UNKNOWN, 0, {SET_IN_FLIGHT, RETRY_LATER}},
    {FILING_SENT, FILING_AMEND, ANY, FILING_SENT, FILING_TASK_IN_FLIGHT, {NOTHING}},
    {FILING_SENT, FILING_DROP, ANY, FILING_SENT, FILING_TASK_IN_FLIGHT, {NOTHING}},

    {FILING_UNKNOWN, FILING_WAIT_OVER, ANY, FILING_UNKNOWN, 0, {QUERY}},
    {FILING_UNKNOWN, FILING_STATUS, ANY, FILING_FILED, 0, {APPLY_STATUS}},
    {FILING_UNKNOWN,
     FILING_CONTENT_CONFLICT,
     ANY,
     FILING_HELD,
     FILING_TASK_CONFLICT,
     {RESET_TRIES, AWAIT_EXPIRY}},
    {FILING_UNKNOWN,
     FILING_DEFECTS,
     ANY,
     FILING_HELD,
     FILING_TASK_DEFECTS,
     {RESET_TRIES, AWAIT_EXPIRY}},
    {FILING_UNKNOWN, FILING_REFUSED, ANY, FILING_UNKNOWN, 0, {RETRY_LATER}},
    {FILING_UNKNOWN, FILING_LOST, ANY, FILING_UNKNOWN, 0, {RETRY_LATER}},
    {FILING_UNKNOWN, FILING_ABSENT, EXPIRED, FILING_READY, 0, {CLEAR_IN_FLIGHT, RUN_NOW}},
    /* The court does not have the filing, so it is sent again. That is harmless even if an earlier
     * request still arrives. */
    {FILING_UNKNOWN, FILING_ABSENT, ANY, FILING_READY, 0, {RUN_NOW}},
    {FILING_UNKNOWN, FILING_AMEND, ANY, FILING_HELD, FILING_TASK_IN_FLIGHT, {AWAIT_EXPIRY}},
    {FILING_UNKNOWN, FILING_DROP, ANY, FILING_HELD, FILING_TASK_IN_FLIGHT, {AWAIT_EXPIRY}},

    {FILING_HELD, FILING_WAIT_OVER, IN_FLIGHT, FILING_HELD, 0, {QUERY}},
    {FILING_HELD, FILING_STATUS, ANY, FILING_FILED, 0, {APPLY_STATUS}},
    {FILING_HELD, FILING_CONTENT_CONFLICT, ANY, FILING_HELD, FILING_TASK_CONFLICT, {NOTHING}},
    {FILING_HELD, FILING_REFUSED, IN_FLIGHT, FILING_HELD, 0, {RETRY_LATER}},
    {FILING_HELD, FILING_LOST, IN_FLIGHT, FILING_HELD, 0, {RETRY_LATER}},
    {FILING_HELD, FILING_ABSENT, UNEXPIRED, FILING_HELD, 0, {AWAIT_EXPIRY}},
    {FILING_HELD, FILING_ABSENT, EXPIRED, FILING_HELD, FILING_TASK_FREE, {CLEAR_IN_FLIGHT}},
    {FILING_HELD, FILING_AMEND, NONE_IN_FLIGHT, FILING_READY, 0, {RESET_TRIES, RUN_NOW}},
    {FILING_HELD, FILING_AMEND, IN_FLIGHT, FILING_HELD, FILING_TASK_IN_FLIGHT, {AWAIT_EXPIRY}},
    {FILING_HELD, FILING_DROP, NONE_IN_FLIGHT, FILING_DROPPED, 0, {RESET_TRIES}},
    {FILING_HELD, FILING_DROP, IN_FLIGHT, FILING_HELD, FILING_TASK_IN_FLIGHT, {AWAIT_EXPIRY}},

    {FILING_FILED, FILING_STATUS, ANY, FILING_FILED, 0, {APPLY_STATUS}},
    {FILING_FILED, FILING_CONTENT_CONFLICT, ANY, FILING_FILED, FILING_TASK_CONFLICT, {NOTHING}},
    {FILING_FILED, FILING_AMEND, ANY, FILING_FILED, FILING_TASK_USE_SUPPLEMENT, {NOTHING}},
    {FILING_FILED, FILING_DROP, ANY, FILING_FILED, FILING_TASK_USE_WITHDRAWAL, {NOTHING}},
    {FILING_FILED, FILING_RESEND, ANY, FILING_READY, 0, {RESET_VERSION, RUN_NOW}},

    {FILING_DROPPED, FILING_STATUS, ANY, FILING_FILED, 0, {APPLY_STATUS}},
    {FILING_DROPPED, FILING_CONTENT_CONFLICT, ANY, FILING_DROPPED, FILING_TASK_CONFLICT, {NOTHING}},
    {FILING_DROPPED, FILING_AMEND, ANY, FILING_READY, 0, {RUN_NOW}},
};

/* Maps each state that the court can report for a filing to the task that the bank's staff then
 * get. 0 means no task. */
static const struct {
    const char            *name;
    enum filing_staff_task task;
} court_states[] = {
    {"received", 0},
    {"supplement_due", FILING_TASK_SUPPLEMENT_DUE},
    {"accepted", 0}, /* staff get no task, unless the court fee is unpaid */
    {"concluded", 0},
    {"returned", FILING_TASK_RETURNED},
    {"refused", FILING_TASK_REFUSED},
    {"withdrawn", FILING_TASK_WITHDRAWN},
    {"deemed_withdrawn", FILING_TASK_DEEMED_WITHDRAWN},
};

static void append_filing_action(struct filing_actions *out, struct filing_action action)
{
    assert(out->n < FILING_ACTS_MAX);
    out->list[out->n++] = action;
}

static void add_staff_task_action(struct filing_actions *out, enum filing_staff_task task)
{
    if (task != FILING_TASK_NONE)
        append_filing_action(out, (struct filing_action){.kind = FILING_RAISE_TASK, .task = task});
}

static void add_wait_action(struct filing_actions *out, int64_t wait_s)
{
    append_filing_action(
        out, (struct filing_action){.kind = FILING_WAIT, .wait_s = wait_s < 0 ? 0 : wait_s});
}

static enum filing_staff_task staff_task_for_court_state(struct bytes state_name)
{
    for (size_t i = 0; i < COUNT_OF(court_states); i++)
        if (bytes_eq(state_name, bytes_str(court_states[i].name))) return court_states[i].task;
    return FILING_TASK_UNKNOWN_STATE;
}

static void apply_status_from_court(struct filing_delivery_state *delivery,
                                    const struct filing_event *e, enum filing_state previous_state,
                                    struct filing_actions *out)
{
    delivery->version = e->status_version;
    delivery->in_flight_until_s = delivery->retry_count = 0;
    append_filing_action(out, (struct filing_action){.kind = FILING_STORE_STATUS});
    if (previous_state == FILING_DROPPED)
        add_staff_task_action(out, FILING_TASK_FILED_THOUGH_DROPPED);
    add_staff_task_action(out, staff_task_for_court_state(e->court_state));
    if (bytes_eq(e->court_state, BYTES_LIT("accepted")) && e->is_fee_unpaid)
        add_staff_task_action(out, FILING_TASK_FEE);
}

static void schedule_retry_with_backoff(struct filing_delivery_state *delivery,
                                        const struct filing_event *e, struct filing_actions *out)
{
    int64_t wait_s = 10;
    for (uint32_t i = 0; i < delivery->retry_count && wait_s < FILING_WAIT_MAX_S; i++) wait_s *= 2;
    if (wait_s > FILING_WAIT_MAX_S) wait_s = FILING_WAIT_MAX_S;
    if (delivery->retry_count < UINT32_MAX) delivery->retry_count++;
    add_wait_action(out, e->retry_after_s > wait_s ? e->retry_after_s : wait_s);
    if (delivery->retry_count == FILING_STUCK_TRIES) add_staff_task_action(out, FILING_TASK_STUCK);
}

static void apply_transition_effect(enum filing_transition_effect effect,
                                    struct filing_delivery_state *delivery,
                                    const struct filing_event *e, enum filing_state previous_state,
                                    struct filing_actions *out)
{
    switch (effect) {
    case NOTHING: return;
    case SEND:
        delivery->sent_s = e->at_s;
        return append_filing_action(out, (struct filing_action){.kind = FILING_SEND});
    case QUERY: return append_filing_action(out, (struct filing_action){.kind = FILING_QUERY});
    case APPLY_STATUS: return apply_status_from_court(delivery, e, previous_state, out);
    case RETRY_LATER: return schedule_retry_with_backoff(delivery, e, out);
    case SET_IN_FLIGHT: delivery->in_flight_until_s = delivery->sent_s + FILING_FENCE_S; return;
    case CLEAR_IN_FLIGHT: delivery->in_flight_until_s = 0; return;
    case RESET_TRIES: delivery->retry_count = 0; return;
    case RESET_VERSION: delivery->version = 0; return;
    case RUN_NOW: return add_wait_action(out, 0);
    case AWAIT_EXPIRY:
        if (delivery->in_flight_until_s != 0)
            add_wait_action(out, delivery->in_flight_until_s - e->at_s);
        return;
    }
}

static bool is_pending_request_condition_met(enum in_flight_request_condition    condition,
                                             const struct filing_delivery_state *delivery,
                                             int64_t                             now_s)
{
    const bool is_fenced = delivery->in_flight_until_s != 0;
    switch (condition) {
    case ANY: return true;
    case NONE_IN_FLIGHT: return !is_fenced;
    case IN_FLIGHT: return is_fenced;
    case UNEXPIRED: return is_fenced && now_s < delivery->in_flight_until_s;
    case EXPIRED: return is_fenced && now_s >= delivery->in_flight_until_s;
    }
    return false;
}

void filing_state_apply_event(struct filing_delivery_state *delivery, const struct filing_event *e,
                              struct filing_actions *out)
{
    const enum filing_state from = delivery->state;
    out->n = 0;
    /* Ignore a status report from the court if its version is not newer than the last one
     * applied. */
    if (e->kind == FILING_STATUS && e->status_version <= delivery->version) return;
    for (size_t i = 0; i < COUNT_OF(moves); i++) {
        const struct filing_transition *m = &moves[i];
        if (m->from != from || m->event != e->kind ||
            !is_pending_request_condition_met(m->in_flight, delivery, e->at_s))
            continue;
        delivery->state = m->to;
        add_staff_task_action(out, m->staff_task);
        for (size_t k = 0; k < COUNT_OF(m->effects); k++)
            apply_transition_effect(m->effects[k], delivery, e, from, out);
        return;
    }
}

/* --- looking up the names and labels of filing states and staff tasks ------------------------- */

static const struct {
    enum filing_state number;
    const char       *name, *label;
} states[] = {
#define FILING_STATE_ROW(number, constant, name, label) {FILING_##constant, name, label},
    FILING_STATES(FILING_STATE_ROW)
#undef FILING_STATE_ROW
};

static const struct {
    enum filing_staff_task number;
    const char            *name, *sentence;
    enum { STAYS, PASSES } life;
} tasks[] = {
#define FILING_TASK_ROW(number, constant, name, life, sentence)                                    \
    {FILING_TASK_##constant, name, sentence, life},
    FILING_TASKS(FILING_TASK_ROW)
#undef FILING_TASK_ROW
};

const char *filing_state_name(enum filing_state s)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (states[i].number == s) return states[i].name;
    return "";
}

const char *filing_state_label(enum filing_state s)
{
    for (size_t i = 0; i < COUNT_OF(states); i++)
        if (states[i].number == s) return states[i].label;
    return "";
}

const char *filing_staff_task_name(enum filing_staff_task t)
{
    for (size_t i = 0; i < COUNT_OF(tasks); i++)
        if (tasks[i].number == t) return tasks[i].name;
    return "";
}

const char *filing_staff_task_message(enum filing_staff_task t)
{
    for (size_t i = 0; i < COUNT_OF(tasks); i++)
        if (tasks[i].number == t) return tasks[i].sentence;
    return "";
}

bool filing_staff_task_closes_automatically(enum filing_staff_task t)
{
    for (size_t i = 0; i < COUNT_OF(tasks); i++)
        if (tasks[i].number == t) return tasks[i].life == PASSES;
    return false;
}

enum filing_staff_task filing_staff_task_from_name(struct bytes name)
{
    for (size_t i = 0; i < COUNT_OF(tasks); i++)
        if (bytes_eq(name, bytes_str(tasks[i].name))) return tasks[i].number;
    return FILING_TASK_NONE;
}
