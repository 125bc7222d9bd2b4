#include "app/people/staff_ldap.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/people/sign_in_lock_handling.h"
#include "base/refusal.h"
#include "compliance/staff_account_state_machine.h"
#include "host/alarm.h"
#include "host/cond.h"
#include "host/host.h"
#include "host/worker.h"

enum {
    /* Limits concurrent password checks, so that an unresponsive LDAP server cannot tie up all
     * request threads. */
    CHECKS_MAX = 4,
    PLACE_WAIT_MS = 300,
    PROBE_EVERY_MS = 30 * 1000,
    PROBE_FAILING_EVERY_MS = 5 * 1000,
};

#define DIRECTORY_AWAY                                                                             \
    "统一身份认证暂时不可用，无法核对密码，本次不计为输错。请稍后重试；如持续出现，请联系运维人员"

static bool                     is_used;
static struct staff_ldap_config directory;
static struct worker           *prober;

/* Guards the count of running password checks and the servers' health. */
static pthread_mutex_t state_lock = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t  check_ended;
static unsigned        checks_n;
static const char     *causes[DIRECTORY_SERVERS_MAX]; /* Why each server fails. NULL: it works. */

void staff_ldap_configure(const struct staff_ldap_config *d)
{
    directory = *d;
    cond_init(&check_ended);
    is_used = true;
}

/* --- which accounts have their passwords checked by LDAP -------------------------------------- */

bool staff_ldap_is_used(void)
{
    return is_used;
}

bool staff_ldap_holds_passwords_for_role(const struct account *a)
{
    const uint32_t staff = account_invitable_roles(false) | account_invitable_roles(true);
    return is_used && (staff & STEP_BIT(a->role)) != 0 && !account_role_is_administrator(a->role);
}

bool staff_lacks_local_password(const struct account *a)
{
    return strcmp(a->password, DIRECTORY_PASSWORD_MARK) == 0 &&
           !staff_ldap_holds_passwords_for_role(a);
}

bool staff_ldap_checks_password_of(const struct account *a)
{
    return staff_ldap_holds_passwords_for_role(a) || (is_used && staff_lacks_local_password(a));
}

/* --- monitoring which LDAP servers work ------------------------------------------------------- */

/* Counts the LDAP servers that work. The caller holds state_lock. */
static size_t count_working_servers(void)
{
    size_t n = 0;
    for (size_t i = 0; i < directory.servers_n; i++) n += causes[i] == NULL;
    return n;
}

static void set_server_health(size_t server_index, const char *failure_cause)
{
    const struct ldap_server *server = &directory.servers[server_index];
    char                      name[sizeof server->host + sizeof server->port];
    (void)snprintf(name, sizeof name, "%s:%s", server->host, server->port);
    TURN_TAKE(state_lock);
    if (failure_cause != NULL && failure_cause != causes[server_index])
        log_line(LOG_WARNING, "directory", "a server fails server=%s: %s", name, failure_cause);
    causes[server_index] = failure_cause;
    alarm_set_if(ALARM_DIRECTORY_SERVER_FAILS, name,
                 failure_cause != NULL && directory.servers_n > 1);
    alarm_set_if(ALARM_DIRECTORY_AWAY, "", count_working_servers() == 0);
}

static int64_t probe_ldap_servers(void *)
{
    bool all_work = true;
    for (size_t i = 0; i < directory.servers_n; i++) {
        const char *cause = NULL;
        if (ldap_login_test_connection(&directory.settings, &directory.servers[i], &cause) !=
            GZ_MEMORY)
            set_server_health(i, cause);
        if (cause != NULL) all_work = false;
    }
    return all_work ? PROBE_EVERY_MS : PROBE_FAILING_EVERY_MS;
}

enum gz_err staff_ldap_start_monitoring(void)
{
    if (!is_used) return GZ_OK;
    alarm_set_if(ALARM_DIRECTORY_AWAY, "", directory.servers_n == 0);
    return worker_start(probe_ldap_servers, NULL, &prober);
}

void staff_ldap_stop_monitoring(void)
{
    worker_stop(&prober);
}

/* --- checking a password ---------------------------------------------------------------------- */

int64_t staff_ldap_guess_wait_s(const struct account *a, unsigned running)
{
    const int64_t past_ms = running > 0 ? 0 : llabs(time_to_ms(clock_now()) - a->failed_ms);
    if (a->failures + running < (uint64_t)directory.guesses || past_ms > directory.guess_window_ms)
        return 0;
    return (directory.guess_window_ms - past_ms) / 1000 + 1;
}

/* Takes one of the limited slots for a password check. `order` receives the LDAP servers, the
 * working ones first. While all servers are down, only one check may run at a time, and further
 * ones are refused at once. */
static enum gz_err acquire_password_check_slot(size_t order[DIRECTORY_SERVERS_MAX], struct buf *why)
{
    const int64_t until_ms = clock_monotonic_ms() + PLACE_WAIT_MS;
    TURN_TAKE(state_lock);
    if (count_working_servers() == 0 && checks_n > 0) return refuse(why, GZ_BUSY, DIRECTORY_AWAY);
    while (checks_n == CHECKS_MAX)
        if (!cond_wait_until(&check_ended, &state_lock, until_ms))
            return refuse(why, GZ_BUSY, "统一身份认证响应较慢，本次不计为输错。请过几秒再试");
    checks_n++;
    size_t working = 0, failing = count_working_servers();
    for (size_t i = 0; i < directory.servers_n; i++)
        order[causes[i] == NULL ? working++ : failing++] = i;
    return GZ_OK;
}

static void release_password_check_slot(void)
{
    TURN_TAKE(state_lock);
    checks_n--;
    (void)pthread_cond_broadcast(&check_ended);
}

/* Checks the password at the LDAP servers in the given order, until one answers. A rejected
 * password is not tried at another server, which would count a second failure. */
static enum gz_err try_password_on_servers(const size_t *order, const char *name,
                                           struct bytes password, struct buf *why)
{
    for (size_t i = 0; i < directory.servers_n; i++) {
        const char       *cause = NULL;
        const enum gz_err e = ldap_login_verify_password(
            &directory.settings, &directory.servers[order[i]], name, password, &cause);
        if (e != GZ_MEMORY) set_server_health(order[i], e == GZ_CONFLICT ? NULL : cause);
        if (e == GZ_CONFLICT) return refuse_all(why, GZ_MALFORMED, cause, "。本次不计为输错");
        if (cause == NULL) return e;
        if (prober != NULL) worker_wake(prober);
    }
    return refuse(why, GZ_BUSY, DIRECTORY_AWAY);
}

enum gz_err staff_ldap_verify_password(const struct account *a, struct bytes password,
                                       struct buf *why)
{
    size_t order[DIRECTORY_SERVERS_MAX] = {0};
    if (password.n == 0) return GZ_DENIED;
    TRY(acquire_password_check_slot(order, why));
    release_lock_held_for_sign_in();
    const enum gz_err e = try_password_on_servers(order, a->name, password, why);
    release_password_check_slot();
    retake_lock_held_for_sign_in();
    return e;
}
