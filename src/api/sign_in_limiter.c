#include "api/sign_in_limiter.h"

#include <pthread.h>
#include <time.h>

#include "api/page_site.h"
#include "app/people/sign_in_failures.h"
#include "app/people/sign_in_lock_handling.h"
#include "host/client_ip_network.h"
#include "host/host.h"
#include "host/turn.h"

enum {
    MINUTE_S = 60,
    CROWDED_RETRY_S = 3,
    KNOWN_NETWORKS_MAX = 1024,
    /* The pause after a wrong password, during which the queue of sign-in attempts is blocked. It
     * leaves processor time for other work, and hides timing differences that could reveal an
     * account's state. */
    REFUSAL_MS = 150,
};

struct sign_in_method_limits {
    /* The longest queue of sign-in attempts that a new attempt may join. known_network_queue_max
     * applies to IP networks with an earlier successful sign-in. Both are 0 for sign-in methods
     * without a password, which need no queue. */
    unsigned             queue_max, known_network_queue_max;
    struct failure_limit failure_limit;
    /* True if the user signs in with a ticket (a random token) instead of a password. Tickets
     * cannot be guessed, so a valid one is accepted even from a blocked network. */
    bool                 is_ticket;
    const char          *alternative_advice;
};

#define STAFF_OTHER_WAY "如持续出现，请联系运维人员"
#define PAPER_WAY       "也可以把纸质材料交到或寄到法院，咨询请拨打 12368。"

/* The limits of each sign-in method. The queues are short, because staff and customers may share
 * one listener with only 16 threads. Many customers share a mobile carrier's IP address, so they
 * are allowed more failures and are blocked for less time. */
static const struct sign_in_method_limits method_limits[SIGN_IN_METHODS] = {
    [SIGN_IN_STAFF] = {6, 8, {60, 10 * MINUTE_S}, false, STAFF_OTHER_WAY},
    [SIGN_IN_NAMED_STAFF] = {6, 8, {20, 30 * MINUTE_S}, false, STAFF_OTHER_WAY},
    [SIGN_IN_PHONE_PASSWORD] =
        {3, 4, {60, 10 * MINUTE_S}, false, "也可以从手机银行进入，或者到贷款的支行办理。"},
    [SIGN_IN_PHONE_TICKET] =
        {0, 0, {60, 10 * MINUTE_S}, true, "也可以从手机银行重新进入，或者到贷款的支行办理。"},
    [SIGN_IN_PARTY_CODE] = {0, 0, {60, 10 * MINUTE_S}, false, PAPER_WAY},
    [SIGN_IN_PARTY_TICKET] =
        {0, 0, {60, 10 * MINUTE_S}, true, "重新核验身份后仍可进入。" PAPER_WAY},
};

struct sign_in_limiter_state {
    /* How many requests have joined and left the sign-in queue so far. The difference is the
     * queue's length. */
    uint64_t                joined_queue_n, left_queue_n;
    /* The total number of entries ever written to `known_networks`, a ring buffer of IP networks
     * with a successful sign-in. */
    size_t                  known_networks_n;
    uint64_t                known_networks[KNOWN_NETWORKS_MAX];
    struct sign_in_failures failures;
};

/* Guards the sign-in queues' state. */
static pthread_mutex_t              gate_lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t               queue_advanced = PTHREAD_COND_INITIALIZER;
static struct sign_in_limiter_state method_states[SIGN_IN_METHODS];

struct rate_limited_sign_in sign_in_limiter_classify_attempt(enum route_listener        listener,
                                                             const struct http_request *r,
                                                             const json_t *body, struct time now)
{
    const bool          has_ticket = json_object_get(body, "ticket") != NULL;
    enum sign_in_method method = people_are_named() ? SIGN_IN_NAMED_STAFF : SIGN_IN_STAFF;
    if (listener == AT_CUSTOMER_PAGES)
        method = has_ticket ? SIGN_IN_PHONE_TICKET : SIGN_IN_PHONE_PASSWORD;
    if (listener == AT_PARTY_PAGES) method = has_ticket ? SIGN_IN_PARTY_TICKET : SIGN_IN_PARTY_CODE;
    return (struct rate_limited_sign_in){method, client_ip_network_id(request_client_ip_address(r)),
                                         .now = now};
}

/* --- error replies to refused sign-in attempts ------------------------------------------------ */

static enum gz_err refuse_sign_in(struct http_reply *reply, int64_t wait_s, const struct buf *why)
{
    TRY(page_write_problem(reply, 429, "limit", buf_bytes(why), NULL));
    reply->retry_after_s = (unsigned)wait_s;
    return GZ_BUSY;
}

static enum gz_err refuse_queue_full(const struct rate_limited_sign_in *attempt,
                                     struct http_reply                 *reply)
{
    DEFER(buf_fini) struct buf why = {0};
    TRY(buf_add_all(&why, "正在登录的人较多，请过几秒再试。",
                    method_limits[attempt->method].alternative_advice));
    return refuse_sign_in(reply, CROWDED_RETRY_S, &why);
}

/* Refuses an IP network with too many failed sign-ins. */
static enum gz_err refuse_if_network_blocked(const struct rate_limited_sign_in *attempt,
                                             struct http_reply                 *reply)
{
    const int64_t wait_s = sign_in_failures_wait_s(&method_states[attempt->method].failures,
                                                   attempt->network, attempt->now.s);
    if (wait_s == 0) return GZ_OK;
    DEFER(buf_fini) struct buf why = {0};
    TRY(buf_addf(&why, "当前网络登录失败次数过多，请 %d 分钟后再试。%s",
                 (int)((wait_s + MINUTE_S - 1) / MINUTE_S),
                 method_limits[attempt->method].alternative_advice));
    return refuse_sign_in(reply, wait_s, &why);
}

/* --- the queue of sign-in attempts ------------------------------------------------------------ */

static bool is_known_network(const struct sign_in_limiter_state *state, uint64_t network)
{
    for (size_t i = 0; i < state->known_networks_n && i < KNOWN_NETWORKS_MAX; i++)
        if (state->known_networks[i] == network) return true;
    return false;
}

/* Joins the sign-in queue and waits until this request is first. This function and
 * advance_sign_in_queue require gate_lock to be held. */
static void join_queue_and_wait(struct sign_in_limiter_state *state)
{
    const uint64_t place = state->joined_queue_n++;
    while (state->left_queue_n != place) (void)pthread_cond_wait(&queue_advanced, &gate_lock);
}

static void advance_sign_in_queue(struct sign_in_limiter_state *state)
{
    state->left_queue_n++;
    (void)pthread_cond_broadcast(&queue_advanced);
}

static void leave_sign_in_queue(void *state)
{
    TURN_TAKE(gate_lock);
    advance_sign_in_queue(state);
}

static void rejoin_sign_in_queue(void *state)
{
    TURN_TAKE(gate_lock);
    join_queue_and_wait(state);
}

enum gz_err sign_in_limiter_admit_attempt(struct rate_limited_sign_in *attempt,
                                          struct http_reply           *reply)
{
    const struct sign_in_method_limits *rule = &method_limits[attempt->method];
    struct sign_in_limiter_state       *state = &method_states[attempt->method];
    TURN_TAKE(gate_lock);
    if (!rule->is_ticket) TRY(refuse_if_network_blocked(attempt, reply));
    if (rule->queue_max == 0) return GZ_OK;
    const unsigned places =
        is_known_network(state, attempt->network) ? rule->known_network_queue_max : rule->queue_max;
    if (state->joined_queue_n - state->left_queue_n >= places)
        return refuse_queue_full(attempt, reply);
    join_queue_and_wait(state);
    register_lock_held_for_sign_in(
        (struct lock_held_during_sign_in){leave_sign_in_queue, rejoin_sign_in_queue, state});
    attempt->begun_ms = clock_monotonic_ms();
    return GZ_OK;
}

static void delay_failed_sign_in(const struct rate_limited_sign_in *attempt)
{
    const int64_t left_ms = attempt->begun_ms + REFUSAL_MS - clock_monotonic_ms();
    if (left_ms > 0) (void)nanosleep(&(struct timespec){0, left_ms * 1000 * 1000}, NULL);
}

enum gz_err sign_in_limiter_finish_attempt(const struct rate_limited_sign_in *attempt,
                                           enum gz_err check_result, struct http_reply *reply)
{
    const struct sign_in_method_limits *rule = &method_limits[attempt->method];
    struct sign_in_limiter_state       *state = &method_states[attempt->method];
    if (rule->queue_max > 0 && check_result == GZ_DENIED) delay_failed_sign_in(attempt);
    TURN_TAKE(gate_lock);
    if (rule->queue_max > 0) {
        if (check_result == GZ_OK && !is_known_network(state, attempt->network))
            state->known_networks[state->known_networks_n++ % KNOWN_NETWORKS_MAX] =
                attempt->network;
        register_lock_held_for_sign_in((struct lock_held_during_sign_in){0});
        advance_sign_in_queue(state);
    }
    if (check_result != GZ_DENIED) return check_result;
    if (rule->is_ticket) TRY(refuse_if_network_blocked(attempt, reply));
    sign_in_failures_add(&state->failures, rule->failure_limit, attempt->network, attempt->now.s);
    return GZ_DENIED;
}
