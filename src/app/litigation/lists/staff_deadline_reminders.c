#include "app/litigation/lists/staff_deadline_reminders.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/deadline/earliest_deadlines.h"
#include "app/litigation/lists/todo_assignee.h"
#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/json_type_conversions.h"
#include "litigation/deadline_reminder_text.h"
#include "store/litigation/sent_reminder.h"

enum {
    RETRY_MS_MAX = 15 * 60 * 1000,
    /* How long the database remembers when a deadline was first found unseen by staff. No deadline
     * stays at one urgency level for that long. */
    UNSEEN_KEPT_S = 60 * 24 * 3600,
};

/* A deadline that may need a reminder. Deadlines with the same `name` would produce identical lines
 * in a message, and are reported once. */
struct deadline_needing_reminder {
    int64_t                          loan_id;
    const char                      *suit;
    enum todo_urgency                urgency;
    /* The text line for this deadline in a reminder message. The reason for the reminder is added
     * later. */
    struct reminder_message_deadline line;
    char                             name[REMINDER_TODO_SIZE];
    struct loan_branch               lent_by;
    struct reminder_deadline         reminder_input;
    bool                             is_in_digest; /* included in the current recipient's digest */
};

struct staff_reminder_run {
    struct staff_reminder_context *context;
    struct db                     *db;
    struct reminder_time_settings  clock;
    struct memory_pool             pool; /* owns the list of due deadlines and their texts */
    struct {
        struct deadline_needing_reminder *all;
        size_t                            n;
    } due_todos;
    /* Scratch space for one message, with room for a line per due deadline. */
    struct reminder_message_deadline *lines;
    struct account                   *staff; /* one account per mailbox; id 0: send no mail */
    /* The mail server has failed to answer during this run of sending reminders */
    bool                              is_mail_server_down;
};

static void staff_reminder_run_fini(struct staff_reminder_run *x)
{
    pool_fini(&x->pool);
    free(x->lines);
    free(x->staff);
}

/* --- collecting due deadlines ----------------------------------------------------------------- */

/* Converts a deadline to the facts that decide whether a reminder is sent. The result has no
 * assignee and counts as not yet seen by staff; read_todo_assignees sets both later. */
static struct reminder_deadline deadline_to_reminder_input(const struct deadline *row)
{
    struct reminder_deadline d = {.urgency = row->level == DEADLINE_RED      ? REMINDER_RED
                                             : row->level == DEADLINE_ORANGE ? REMINDER_ORANGE
                                                                             : REMINDER_YELLOW,
                                  .is_preserved_by_suit = row->state == DEADLINE_SUSPENDED_BY_SUIT,
                                  .due_on = row->last};
    if (time_minute_decode(bytes_str(row->time), &d.hearing_start_minute) != GZ_OK)
        d.hearing_start_minute = 0;
    return d;
}

static const char *advice_of_deadline(const struct deadline *row)
{
    if (earliest_deadlines_lacks_end_of_freeze(row)) return "此为最迟的到期日，查封随时可能到期";
    return row->is_paid ? row->wording->required_action : NULL;
}

/* Copies the loan's deadlines that may need a reminder, without any personal data. A reminder
 * normally links to the suit's page. It links to the loan's page if a pending suit has suspended
 * the deadline, or if the suit has no page because it was only entered by hand. */
static enum gz_err collect_deadlines_to_remind(void *ctx, const struct loan_deadlines_view *loan)
{
    struct staff_reminder_run *x = ctx;
    POOL_EACH(row, loan->todo_rows) {
        const struct suit_in_history *suit =
            loan_history_suit_by_reference(loan->history, row->suit);
        struct deadline_needing_reminder d = {loan->loan_id, .lent_by = *loan->lent_by,
                                              .reminder_input = deadline_to_reminder_input(row)};
        if (row->level == DEADLINE_QUIET || row->last.year == 0 ||
            reminder_reason_for_deadline(&d.reminder_input, x->clock) == REMINDER_NONE)
            continue;
        const bool is_at_suit = !d.reminder_input.is_preserved_by_suit && suit->reference[0] != 0;
        d.suit = pool_copy_string(&x->pool, bytes_str(row->suit));
        d.urgency = todo_urgency_of(row);
        d.line = (struct reminder_message_deadline){
            .loan_id = pool_copy_string(&x->pool, bytes_str(loan->history->id)),
            .suit_reference = is_at_suit ? d.suit : "",
            .code = row->wording->api_name,
            .label = row->wording->label,
            .due_on = row->last,
            .is_uncalculated = row->code == LAST_DAY_CODES,
            .advice = advice_of_deadline(row)};
        (void)snprintf(d.name, sizeof d.name, "%lld %s %s %s %s", (long long)d.loan_id,
                       row->wording->api_name, iso_date_text_of(row->last).text,
                       deadline_warning_level_name(row->level), row->suit);
        POOL_APPEND(&x->pool, x->due_todos, &d);
    }
    return pool_check_for_failed_allocation(&x->pool);
}

static bool has_mailbox(const struct staff_reminder_run *x, int64_t account)
{
    for (size_t i = 0; i < x->context->channels->mailboxes_n; i++)
        if (x->staff[i].id == account) return true;
    return false;
}

/* Finds each deadline's assignee, and whether it has been seen. A loan that is too damaged for this
 * counts as unassigned, so its reminder is still sent and the others are not blocked. */
static enum gz_err read_todo_assignees(struct staff_reminder_run *x)
{
    const struct assignee_lookup_context at = {
        x->context->bank, x->db, x->context->bank_name_of_unit(x->context->ctx, BYTES_LIT(""))};
    POOL_EACH(d, x->due_todos) {
        const struct todo_item_seen_by_account item = {d->loan_id, d->line.code,
                                                       d->reminder_input.due_on, d->urgency, 0};
        struct todo_assignee                   holder;
        const enum gz_err                      e = todo_assignee_get(&at, item, d->suit, &holder);
        if (e == GZ_MISSING || e == GZ_CORRUPT) continue;
        TRY(e);
        d->reminder_input.is_seen_by_staff = holder.has_seen;
        d->reminder_input.responsible_account = has_mailbox(x, holder.account) ? holder.account : 0;
    }
    return GZ_OK;
}

static enum gz_err read_mailbox_accounts(struct staff_reminder_run *x)
{
    const struct reminder_channels *w = x->context->channels;
    x->staff = calloc(w->mailboxes_n + 1, sizeof *x->staff);
    if (x->staff == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < w->mailboxes_n; i++) {
        const enum gz_err e = account_get(x->db, bytes_str(w->mailboxes[i].account), &x->staff[i]);
        if (e != GZ_OK && e != GZ_MISSING) return e;
        if (x->staff[i].is_disabled) x->staff[i].id = 0;
    }
    return GZ_OK;
}

/* --- storing when reminders were sent, and since when nobody has looked at a deadline --------- */

struct recipient_reminder_times {
    json_t *by_todo;
    int64_t newest_s;
};

static void recipient_reminder_times_fini(struct recipient_reminder_times *m)
{
    json_decref(m->by_todo);
}

static enum gz_err collect_reminder_time(void *ctx, const struct sent_reminder *m)
{
    struct recipient_reminder_times *marks = ctx;
    if (m->at_s > marks->newest_s) marks->newest_s = m->at_s;
    return json_put(marks->by_todo, m->todo_key, json_integer(m->at_s));
}

static enum gz_err read_reminder_times(struct db *db, const char *recipient,
                                       struct recipient_reminder_times *out)
{
    out->by_todo = json_object();
    return sent_reminders_list(db, recipient, collect_reminder_time, out);
}

static int64_t time_last_reminded_or_first_unseen(const struct recipient_reminder_times  *m,
                                                  const struct deadline_needing_reminder *d)
{
    return json_member_int(m->by_todo, d->name);
}

static enum gz_err store_when_deadlines_became_unseen(struct staff_reminder_run *x)
{
    DEFER(recipient_reminder_times_fini) struct recipient_reminder_times marks = {0};
    bool                                                                 has_changed = false;
    TRY(read_reminder_times(x->db, REMINDER_UNSEEN_MARK, &marks));
    POOL_EACH(d, x->due_todos) {
        d->reminder_input.unseen_since_s = time_last_reminded_or_first_unseen(&marks, d);
        d->reminder_input.unseen_since_s =
            reminder_get_unseen_since_time(&d->reminder_input, x->clock);
        has_changed = has_changed || d->reminder_input.unseen_since_s !=
                                         time_last_reminded_or_first_unseen(&marks, d);
    }
    if (!has_changed) return GZ_OK;
    DB_BEGIN(x->db);
    POOL_EACH(d, x->due_todos) {
        const struct sent_reminder m = {REMINDER_UNSEEN_MARK, d->name,
                                        d->reminder_input.unseen_since_s};
        if (m.at_s != time_last_reminded_or_first_unseen(&marks, d))
            TRY(sent_reminder_put(x->db, &m));
    }
    TRY(sent_reminders_delete_before(x->db, REMINDER_UNSEEN_MARK, x->clock.now_s - UNSEEN_KEPT_S));
    return db_commit(x->db);
}

static enum gz_err store_reminder_times(const struct staff_reminder_run *x, const char *recipient)
{
    const struct time now = {x->clock.now_s, 0};
    DB_BEGIN(x->db);
    TRY(sent_reminders_delete_before(x->db, recipient, beijing_midnight(date_in_beijing(now)).s));
    POOL_EACH(d, x->due_todos)
        if (d->is_in_digest)
            TRY(sent_reminder_put(x->db, &(struct sent_reminder){recipient, d->name, now.s}));
    return db_commit(x->db);
}

/* --- reminding one recipient ------------------------------------------------------------------ */

/* Fills x->lines with the reminders for the account `who`, or for the bank's group chat if `who` is
 * NULL. Returns the number of lines, or 0 if no message is due now. A line that repeats the
 * previous one is skipped. That catches most duplicates, because a loan's deadlines are sorted by
 * date and code. */
static size_t collect_reminders_for_recipient(struct staff_reminder_run             *x,
                                              const struct account                  *who,
                                              const struct recipient_reminder_times *reminded_at)
{
    struct reminder_recipient reader = {.last_message_at_s = reminded_at->newest_s};
    struct permission_request permit = {0};
    const char               *before = "";
    size_t                    n = 0;
    bool                      is_reminder_due = false;
    if (who != NULL) {
        permit = account_build_permission_request(who, ACT_SUIT_LIST);
        permit.head_branch =
            x->context->bank_name_of_unit(x->context->ctx, permission_requester_unit(&permit));
        reader.account = who->id;
        reader.can_draft = account_role_allows(who, ACT_SUIT_DRAFT);
        reader.can_review = account_role_allows(who, ACT_SUIT_REVIEW);
    }
    POOL_EACH(d, x->due_todos) {
        reader.reminded_at_s = time_last_reminded_or_first_unseen(reminded_at, d);
        const enum reminder_send_decision timing =
            who == NULL || loan_branch_is_in_user_scope(&permit, &d->lent_by)
                ? reminder_decide_when_to_send(&d->reminder_input, &reader, x->clock)
                : REMINDER_SILENT;
        is_reminder_due = is_reminder_due || timing == REMINDER_NOW;
        d->is_in_digest = timing != REMINDER_SILENT && strcmp(d->name, before) != 0;
        if (!d->is_in_digest) continue;
        before = d->name;
        x->lines[n] = d->line;
        x->lines[n++].reason = reminder_reason_for_deadline(&d->reminder_input, x->clock);
    }
    return is_reminder_due ? n : 0;
}

/* Sends the first `lines_n` reminder lines of x->lines as one message to the mailbox, or to the
 * bank's group chat if `box` is NULL. */
static enum gz_err send_reminder_digest(const struct staff_reminder_run *x,
                                        const struct account_mailbox *box, size_t lines_n,
                                        struct buf *why)
{
    DEFER(buf_fini) struct buf             subject = {0}, text = {0};
    const struct reminder_channels        *w = x->context->channels;
    const struct deadline_reminder_message digest = {
        (const char *)w->pages_url.p, date_in_beijing((struct time){x->clock.now_s, 0}), x->lines,
        lines_n, box ? MAIL_TEXT_MAX : CHAT_TEXT_MAX};
    TRY(reminder_message_write(&digest, &subject, &text));
    if (box == NULL) return chat_send(&w->chat, buf_bytes(&text), why);
    const struct mail_message m = {box->address, buf_bytes(&subject), buf_bytes(&text)};
    return mail_send(&w->mail, &m, why);
}

/* Sends a reminder message, if one is due, to the mailbox at `mailbox_index`. The index after the
 * last mailbox means the bank's group chat. */
static enum gz_err send_reminder_if_due(struct staff_reminder_run *x, size_t mailbox_index)
{
    DEFER(recipient_reminder_times_fini) struct recipient_reminder_times marks = {0};
    DEFER(buf_fini) struct buf                                           why = {0};
    const struct reminder_channels                                      *w = x->context->channels;
    const struct account_mailbox                                        *box =
        mailbox_index < w->mailboxes_n ? &w->mailboxes[mailbox_index] : NULL;
    const char                    *reader = box != NULL ? box->account : CHAT_READER;
    struct reminder_retry_backoff *retry = &x->context->retries[mailbox_index];
    char                           subject[ALARM_SUBJECT_SIZE] = "reminders:chat";
    if (box != NULL)
        (void)snprintf(subject, sizeof subject, "reminders:mail_to/%zu", mailbox_index + 1);
    if (clock_monotonic_ms() < retry->next_attempt_ms) return GZ_OK;
    TRY(read_reminder_times(x->db, reader, &marks));
    const size_t n =
        collect_reminders_for_recipient(x, box != NULL ? &x->staff[mailbox_index] : NULL, &marks);
    if (n == 0) alarm_clear(ALARM_MESSAGE_FAILS, subject);
    if (n == 0) return GZ_OK;
    const enum gz_err e = send_reminder_digest(x, box, n, &why);
    if (e != GZ_OK && e != GZ_IO && e != GZ_DENIED && e != GZ_LIMIT) return e;
    const bool is_excused = reminder_failure_needs_no_alarm(retry, e);
    /* Set the retry delay even after a success. If the database then fails to store that the
     * message was sent, the message is at least not repeated at once. */
    reminder_retry_postpone(retry, w->every_ms, RETRY_MS_MAX);
    if (is_excused) {
        log_line(LOG_WARNING, "reminders", "put off to=%s why=%.*s", reader, (int)why.n,
                 (const char *)why.p);
        return GZ_OK;
    }
    if (e != GZ_OK) {
        x->is_mail_server_down = box != NULL && e == GZ_IO;
        alarm_raise(ALARM_MESSAGE_FAILS, subject, "reminders",
                    "not sent, tried again later to=%s why=%.*s", reader, (int)why.n,
                    (const char *)why.p);
        return GZ_OK;
    }
    alarm_clear(ALARM_MESSAGE_FAILS, subject);
    TRY(store_reminder_times(x, reader));
    *retry = (struct reminder_retry_backoff){0};
    log_line(LOG_INFO, "reminders", "sent to=%s duties=%zu", reader, n);
    return GZ_OK;
}

enum gz_err staff_reminders_send_due(struct staff_reminder_context *r, struct time now)
{
    const struct reminder_channels *w = r->channels;
    DB_SESSION(db, r->bank->pool);
    DEFER(staff_reminder_run_fini) struct staff_reminder_run x = {
        r, db, .clock = {now.s, w->first_minute, w->last_call_minute}};
    TRY(deadline_cache_each_loan(r->deadline_cache, NULL, date_in_beijing(now),
                                 collect_deadlines_to_remind, &x));
    if (x.due_todos.n == 0) return GZ_OK;
    x.lines = calloc(x.due_todos.n, sizeof *x.lines);
    if (x.lines == NULL) return GZ_MEMORY;
    TRY(read_mailbox_accounts(&x));
    TRY(read_todo_assignees(&x));
    /* A failure to store which deadlines are still unseen must not stop the reminders, so the error
     * is returned only at the end. */
    const enum gz_err marked = store_when_deadlines_became_unseen(&x);
    if (w->chat.connection.url[0] != 0) TRY(send_reminder_if_due(&x, w->mailboxes_n));
    for (size_t i = 0; i < w->mailboxes_n && !x.is_mail_server_down; i++)
        if (x.staff[i].id != 0) TRY(send_reminder_if_due(&x, i));
    return marked;
}
