#include "app/operation/send_alarm_notifications.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/operation/alarm_message_text.h"
#include "compliance/alarm_escalation.h"
#include "host/alarm.h"
#include "host/json_type_conversions.h"
#include "store/people/user_account.h"

enum { MARK_NAME_SIZE = ALARM_SUBJECT_SIZE + 64, SAVE_AGAIN_MS = 10 * 1000 };

struct alarm_notification_run {
    struct alarm_notification_sender *m;
    int64_t                           now_s;
    /* Each recipient's staff roles, and the record of who has been notified of each alarm. */
    json_t                           *roles, *alarm_states;
    struct alarm_list                 list;
    struct alarm_digest_entry        *lines; /* room for one message entry per alarm in `list` */
    bool                              is_mail_server_down;
};

static void alarm_notification_run_fini(struct alarm_notification_run *x)
{
    alarm_list_fini(&x->list);
    free(x->lines);
}

/* --- tracking who has been notified of each alarm --------------------------------------------- */

static const char *alarm_state_key(const struct alarm *a, char out[MARK_NAME_SIZE])
{
    (void)snprintf(out, MARK_NAME_SIZE, "%s %s", alarm_row_of(a->code)->code, a->subject);
    return out;
}

static json_t *notification_state_of_alarm(const struct alarm_notification_run *x,
                                           const struct alarm                  *a)
{
    char name[MARK_NAME_SIZE];
    return json_ensure_object_member(x->alarm_states, alarm_state_key(a, name));
}

/* Stores the alarm's level and whether staff have acknowledged it, so that both survive a restart.
 * An alarm whose level has risen is treated as new. */
static enum gz_err update_alarm_notification_state(const struct alarm_notification_run *x,
                                                   const struct alarm                  *a)
{
    json_t *mark = notification_state_of_alarm(x, a);
    int     failed = 0;
    if (a->level > json_member_int(mark, "level") || json_member_int(mark, "since") > x->now_s) {
        failed |= json_object_clear(mark);
        failed |= json_object_set_new(mark, "since", json_integer(x->now_s));
    }
    failed |= json_object_set_new(mark, "level", json_integer(a->level));
    if (a->noted_at.s != 0) failed |= json_object_set_new(mark, "noted", json_true());
    return failed == 0 ? GZ_OK : GZ_MEMORY;
}

static bool is_alarm_active(const struct alarm_notification_run *x, const char *name)
{
    char other[MARK_NAME_SIZE];
    for (size_t i = 0; i < x->list.n; i++)
        if (strcmp(alarm_state_key(&x->list.alarms[i], other), name) == 0) return true;
    return false;
}

static void forget_ended_alarms(const struct alarm_notification_run *x)
{
    const bool  may_return = clock_monotonic_ms() - x->m->begun_ms < ALARM_RETURN_MS;
    const char *name;
    json_t     *mark;
    void       *next;
    json_object_foreach_safe(x->alarm_states, next, name, mark)
    {
        if (is_alarm_active(x, name))
            (void)json_object_set_new(x->m->seen_alarms, name, json_true());
        else if (json_object_del(x->m->seen_alarms, name) == 0 || !may_return)
            (void)json_object_del(x->alarm_states, name);
    }
}

/* Reads the active alarms. Deadline alarms are left out, because they have their own reminders,
 * which go to each deadline's owner. */
static enum gz_err read_active_alarms(struct alarm_notification_run *x)
{
    size_t n = 0;
    TRY(alarm_list_init(&x->list));
    for (size_t i = 0; i < x->list.n; i++)
        if (x->list.alarms[i].code != ALARM_RIGHT_NEAR) x->list.alarms[n++] = x->list.alarms[i];
    x->list.n = n;
    for (size_t i = 0; i < n; i++) TRY(update_alarm_notification_state(x, &x->list.alarms[i]));
    forget_ended_alarms(x);
    x->lines = calloc(n + 1, sizeof *x->lines);
    return x->lines == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- finding the recipients of each alarm ----------------------------------------------------- */

/* Reloads the staff role of each account that receives alarms by mail. An account that cannot be
 * read keeps its previous role. */
static enum gz_err refresh_recipient_roles(const struct alarm_notification_run *x)
{
    const struct reminder_channels *w = x->m->channels;
    DB_SESSION(db, x->m->pool);
    for (const struct account_mailbox *box = w->mailboxes; box < w->mailboxes + w->mailboxes_n;
         box++) {
        struct account    a = {0};
        const enum gz_err e = account_get(db, bytes_str(box->account), &a);
        if (e == GZ_CORRUPT) continue;
        if (e != GZ_OK && e != GZ_MISSING) return e;
        const bool reads = e == GZ_OK && !a.is_disabled && account_role_allows(&a, ACT_ALARM_READ);
        (void)json_object_set_new(x->roles, box->account,
                                  json_integer(reads ? account_role_bit(&a) : 0));
    }
    return GZ_OK;
}

/* Returns the recipient's roles as a bit mask. If they are unknown, returns all roles, so that the
 * recipient misses no alarm. */
static unsigned roles_of_alarm_recipient(const struct alarm_notification_run *x,
                                         const char                          *recipient)
{
    const json_t *known = json_object_get(x->roles, recipient);
    return known == NULL ? ALARM_ALL_ROLES : (unsigned)json_integer_value(known);
}

static unsigned mask_of_roles_with_mailbox(const struct alarm_notification_run *x)
{
    unsigned roles = 0;
    for (size_t i = 0; i < x->m->channels->mailboxes_n; i++)
        roles |= roles_of_alarm_recipient(x, x->m->channels->mailboxes[i].account);
    return roles;
}

/* Fills x->lines with the alarms that are due for the recipient, and returns their number.
 * `covered_roles` is the bit mask of the roles that have any recipient. */
static size_t select_alarms_for_recipient(const struct alarm_notification_run *x,
                                          const char *recipient, unsigned covered_roles)
{
    size_t n = 0;
    for (const struct alarm *a = x->list.alarms; a < x->list.alarms + x->list.n; a++) {
        const json_t *mark = notification_state_of_alarm(x, a);
        const json_t *notified = json_object_get(json_object_get(mark, "told"), recipient);
        const struct alarm_escalation_state w = {a->code, a->level, json_member_int(mark, "since"),
                                                 json_member_bool(mark, "noted"),
                                                 x->m->channels->is_at_court};

        const struct alarm_recipient r = {
            roles_of_alarm_recipient(x, recipient), json_integer_value(json_array_get(notified, 0)),
            (unsigned)json_integer_value(json_array_get(notified, 1))};
        const unsigned roles_to_notify = alarm_roles_to_notify(&w, covered_roles, x->now_s);
        const bool     is_unheard =
            !w.is_acknowledged && x->now_s - w.since_s >= alarm_escalation_delay_s(a->level);
        if (alarm_is_message_due(&r, roles_to_notify, x->now_s, x->m->channels->first_minute))
            x->lines[n++] = (struct alarm_digest_entry){a, roles_to_notify, is_unheard};
    }
    return n;
}

static enum gz_err mark_alarms_notified(const struct alarm_notification_run *x,
                                        const char *recipient, size_t n)
{
    for (const struct alarm_digest_entry *line = x->lines; line < x->lines + n; line++) {
        json_t *notified =
            json_pack("[I, I]", (json_int_t)x->now_s,
                      (json_int_t)(line->roles & roles_of_alarm_recipient(x, recipient)));
        if (json_object_set_new(
                json_ensure_object_member(notification_state_of_alarm(x, line->alarm), "told"),
                recipient, notified))
            return GZ_MEMORY;
    }
    return GZ_OK;
}

/* Sends one message listing the due alarms by mail, or to the group chat if `box` is NULL. */
static enum gz_err send_alarm_digest(const struct alarm_notification_run *x,
                                     const struct account_mailbox *box, size_t alarms_n,
                                     struct buf *why)
{
    DEFER(buf_fini) struct buf      subject = {0}, text = {0};
    const struct reminder_channels *w = x->m->channels;
    const struct alarm_digest       digest = {w->is_at_court ? NULL : (const char *)w->pages_url.p,
                                              x->lines, alarms_n,
                                              box == NULL ? CHAT_TEXT_MAX : MAIL_TEXT_MAX};
    TRY(alarm_digest_write(&digest, &subject, &text));
    if (box == NULL) return chat_send(&w->chat, buf_bytes(&text), why);
    const struct mail_message mail = {box->address, buf_bytes(&subject), buf_bytes(&text)};
    return mail_send(&w->mail, &mail, why);
}

/* Notifies one recipient. `recipient_index` is the index of a mailbox, or mailboxes_n for the chat.
 */
static enum gz_err notify_alarm_recipient(struct alarm_notification_run *x, size_t recipient_index,
                                          unsigned covered_roles)
{
    DEFER(buf_fini) struct buf      why = {0};
    const struct reminder_channels *w = x->m->channels;
    const struct account_mailbox   *box =
        recipient_index < w->mailboxes_n ? &w->mailboxes[recipient_index] : NULL;
    const char                    *reader = box == NULL ? CHAT_READER : box->account;
    struct reminder_retry_backoff *retry = &x->m->retries[recipient_index];
    char                           subject[ALARM_SUBJECT_SIZE] = "alarms:chat";
    if (clock_monotonic_ms() < retry->next_attempt_ms) return GZ_OK;
    if (box != NULL)
        (void)snprintf(subject, sizeof subject, "alarms:mail_to/%zu", recipient_index + 1);
    const size_t n = select_alarms_for_recipient(x, reader, covered_roles);
    if (n == 0) alarm_clear(ALARM_MESSAGE_FAILS, subject);
    if (n == 0) return GZ_OK;
    const enum gz_err e = send_alarm_digest(x, box, n, &why);
    if (reminder_failure_needs_no_alarm(retry, e)) {
        reminder_retry_postpone(retry, w->every_ms, ALARM_RETRY_MS_MAX);
        log_line(LOG_WARNING, "alarms", "message put off to=%s why=%.*s", reader, (int)why.n,
                 (const char *)why.p);
        return GZ_OK;
    }
    if (e == GZ_IO || e == GZ_DENIED || e == GZ_LIMIT) {
        x->is_mail_server_down = box != NULL && e == GZ_IO;
        reminder_retry_postpone(retry, w->every_ms, ALARM_RETRY_MS_MAX);
        alarm_raise(ALARM_MESSAGE_FAILS, subject, "alarms",
                    "message not sent, tried again later to=%s why=%.*s", reader, (int)why.n,
                    (const char *)why.p);
        return GZ_OK;
    }
    TRY(e);
    *retry = (struct reminder_retry_backoff){0};
    alarm_clear(ALARM_MESSAGE_FAILS, subject);
    log_line(LOG_INFO, "alarms", "message sent to=%s codes=%zu", reader, n);
    return mark_alarms_notified(x, reader, n);
}

/* --- sending all due alarm notifications ------------------------------------------------------ */

static void save_notification_state(struct alarm_notification_sender *m)
{
    if (clock_monotonic_ms() < m->save_retry.next_attempt_ms) return;
    if (file_backed_json_save(&m->sent_state) == GZ_OK)
        m->save_retry = (struct reminder_retry_backoff){0};
    else reminder_retry_postpone(&m->save_retry, SAVE_AGAIN_MS, ALARM_RETRY_MS_MAX);
}

enum gz_err alarm_notifications_send_due(struct alarm_notification_sender *m, struct time now)
{
    const struct reminder_channels                                  *w = m->channels;
    DEFER(alarm_notification_run_fini) struct alarm_notification_run x = {
        m, now.s, json_ensure_object_member(m->sent_state.object, "roles"),
        .alarm_states = json_ensure_object_member(m->sent_state.object, "alarms")};
    TRY(read_active_alarms(&x));
    if (w->chat.connection.url[0] != 0)
        TRY(notify_alarm_recipient(&x, w->mailboxes_n, ALARM_ALL_ROLES));
    (void)!refresh_recipient_roles(&x);
    const unsigned reached = mask_of_roles_with_mailbox(&x);
    for (size_t i = 0; i < w->mailboxes_n && !x.is_mail_server_down; i++)
        TRY(notify_alarm_recipient(&x, i, reached));
    save_notification_state(m);
    return GZ_OK;
}

enum gz_err alarm_notification_sender_open(struct alarm_notification_sender *m, const char *folder)
{
    m->begun_ms = clock_monotonic_ms();
    m->seen_alarms = json_object();
    return m->seen_alarms == NULL
               ? GZ_MEMORY
               : file_backed_json_open(folder, "alarm-messages.json", &m->sent_state);
}

void alarm_notification_sender_close(struct alarm_notification_sender *m)
{
    if (m->sent_state.object != NULL) (void)!file_backed_json_save(&m->sent_state);
    file_backed_json_close(&m->sent_state);
    json_decref(m->seen_alarms);
    m->seen_alarms = NULL;
}
