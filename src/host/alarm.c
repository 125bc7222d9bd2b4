#include "host/alarm.h"

#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/text.h"
#include "compliance/tripwire.h"
#include "host/host.h"
#include "host/log_member.h"

enum { SLOTS = ALARM_SUBJECTS_MAX + 1, MEMBERS_SIZE = ALARM_SUBJECT_SIZE + 96 };

static const char others[] = "others";

static struct {
    pthread_mutex_t lock;
    struct {
        _Atomic size_t                 n;
        struct alarm                   alarms[SLOTS];
        struct alarm_transition_counts counts;
    } codes[ALARM_CODES];
    struct time ticked;
    /* The number of log lines suppressed for containing a possible secret, as of the last periodic
     * check of the alarms. */
    uint64_t    withheld;
    /* True if a persistent alarm (one that survives a restart) has changed. unlock_alarm_state then
     * calls the save callback. */
    bool        needs_save;
    void (*save)(void);
    /* The alarm state is left all zero, which is valid even for its mutex. An initialiser would add
     * half a megabyte to the executable. */
} state;

static void lock_alarm_state(void)
{
    pthread_mutex_lock(&state.lock);
}

static void unlock_alarm_state(void)
{
    void (*save)(void) = state.needs_save ? state.save : NULL;
    state.needs_save = false;
    pthread_mutex_unlock(&state.lock);
    if (save != NULL) save();
}

/* Copies an alarm's subject, such as a court's or file's name, and replaces the characters that are
 * unsafe in logs and metric labels. A subject that looks like a secret is replaced by the word
 * "others". */
static void sanitise_alarm_subject(const char *subject, char out[ALARM_SUBJECT_SIZE])
{
    const bool is_secret = tripwire_text(bytes_str(subject)) != TRIPWIRE_NONE;
    (void)snprintf(out, ALARM_SUBJECT_SIZE, "%s", is_secret ? others : subject);
    out[text_utf8_front(bytes_str(out))] = 0;
    for (char *c = out; *c != 0; c++)
        if ((uint8_t)*c <= ' ' || *c == 0x7f || *c == '"' || *c == '\\') *c = '_';
}

static struct alarm *find_alarm(enum alarm_code code, const char *subject)
{
    for (size_t i = 0; i < state.codes[code].n; i++)
        if (strcmp(state.codes[code].alarms[i].subject, subject) == 0)
            return &state.codes[code].alarms[i];
    return NULL;
}

static struct alarm *find_or_add_alarm(enum alarm_code code, const char *subject)
{
    struct alarm *a = find_alarm(code, subject);
    if (a == NULL && state.codes[code].n >= ALARM_SUBJECTS_MAX) {
        subject = others;
        a = find_alarm(code, subject);
    }
    if (a != NULL) return a;
    a = &state.codes[code].alarms[state.codes[code].n++];
    *a = (struct alarm){.code = code};
    (void)snprintf(a->subject, sizeof a->subject, "%s", subject);
    return a;
}

/* --- Writing alarms to the log ---------------------------------------------------------------- */

/* Formats the `subject=` and `code=` fields that end an alarm's log line. The alarm's code always
 * comes last, even if the message text has a code of its own. */
static const char *format_alarm_log_fields(enum alarm_code code, const char *subject,
                                           char out[MEMBERS_SIZE])
{
    (void)snprintf(out, MEMBERS_SIZE, "%s%s code=%s", subject[0] == 0 ? "" : " subject=", subject,
                   alarm_row_of(code)->code);
    return out;
}

[[gnu::format(printf, 3, 4)]] static void log_alarm_message(const struct alarm *a, int level,
                                                            const char *format, ...)
{
    char    members[MEMBERS_SIZE];
    va_list values;
    va_start(values, format);
    log_with_members(level, "alarms", format_alarm_log_fields(a->code, a->subject, members), format,
                     values);
    va_end(values);
}

static void log_alarm_transition(const struct alarm *a, enum alarm_transition move)
{
    const char *level = alarm_level_name(a->level);
    if (move == ALARM_BEGINS) log_alarm_message(a, LOG_ALARM, "begins level=%s", level);
    if (move == ALARM_RISES) log_alarm_message(a, LOG_ALARM, "rises level=%s", level);
    if (move == ALARM_FALLS) log_alarm_message(a, LOG_INFO, "falls level=%s", level);
    if (move == ALARM_IS_ACKNOWLEDGED) log_alarm_message(a, LOG_INFO, "noted");
    if (move == ALARM_ENDS) log_alarm_message(a, LOG_INFO, "ends");
}

/* --- Changing an alarm's state (the caller holds the lock) ------------------------------------ */

static enum alarm_transition apply_alarm_event(struct alarm *a, struct alarm_event e)
{
    const bool was_lasting = alarm_survives_restart(a);
    e.now = clock_now();
    e.now_ms = clock_monotonic_ms();
    const enum alarm_transition move = alarm_handle_event(a, &e);
    state.codes[a->code].counts.raised += move == ALARM_BEGINS;
    state.codes[a->code].counts.ended += move == ALARM_ENDS;
    state.needs_save |=
        was_lasting != alarm_survives_restart(a) || (was_lasting && move != ALARM_STAYS);
    return move;
}

static enum alarm_transition set_severity_of_alarm_cause(struct alarm *a, enum alarm_level level)
{
    return apply_alarm_event(a, (struct alarm_event){.kind = ALARM_CAUSE, .level = level});
}

/* Activates the alarm. An alarm about a momentary event is at once marked as having no current
 * cause, unless it is a kind that survives restarts. So is the overflow alarm with the subject
 * "others", which nothing would ever clear; it must be raised repeatedly to stay active. */
static enum alarm_transition activate_alarm_at_level(struct alarm *a, enum alarm_level level,
                                                     bool is_momentary)
{
    const enum alarm_transition move = set_severity_of_alarm_cause(a, level);
    if ((is_momentary || strcmp(a->subject, others) == 0) && !alarm_survives_restart(a))
        (void)set_severity_of_alarm_cause(a, ALARM_NONE);
    return move;
}

static void remove_ended_alarms(enum alarm_code code)
{
    size_t kept = 0;
    for (size_t i = 0; i < state.codes[code].n; i++)
        if (state.codes[code].alarms[i].level != ALARM_NONE)
            state.codes[code].alarms[kept++] = state.codes[code].alarms[i];
    state.codes[code].n = kept;
}

/* --- Raising and clearing alarms -------------------------------------------------------------- */

static enum alarm_level default_alarm_level(enum alarm_code code)
{
    const enum alarm_level level = alarm_row_of(code)->level;
    return level == ALARM_NONE ? ALARM_ORANGE : level;
}

/* Raises the alarm and returns the trailing fields for its log line. The caller logs only
 * afterwards, so that anyone who sees the line also finds the alarm. */
static const char *raise_alarm_and_format_log_fields(enum alarm_code code, const char *subject,
                                                     bool is_momentary, char members[MEMBERS_SIZE])
{
    char word[ALARM_SUBJECT_SIZE];
    sanitise_alarm_subject(subject, word);
    lock_alarm_state();
    (void)activate_alarm_at_level(find_or_add_alarm(code, word), default_alarm_level(code),
                                  is_momentary);
    unlock_alarm_state();
    return format_alarm_log_fields(code, word, members);
}

void alarm_raise(enum alarm_code code, const char *subject, const char *component,
                 const char *format, ...)
{
    char    members[MEMBERS_SIZE];
    va_list values;
    va_start(values, format);
    log_with_members(LOG_ALARM, component,
                     raise_alarm_and_format_log_fields(code, subject, false, members), format,
                     values);
    va_end(values);
}

void alarm_pulse(enum alarm_code code, const char *subject, const char *component,
                 const char *format, ...)
{
    char    members[MEMBERS_SIZE];
    va_list values;
    va_start(values, format);
    log_with_members(LOG_ALARM, component,
                     raise_alarm_and_format_log_fields(code, subject, true, members), format,
                     values);
    va_end(values);
}

void alarm_clear(enum alarm_code code, const char *subject)
{
    char word[ALARM_SUBJECT_SIZE];
    if (state.codes[code].n == 0) return;
    if (subject != NULL) sanitise_alarm_subject(subject, word);
    lock_alarm_state();
    for (size_t i = 0; i < state.codes[code].n; i++) {
        struct alarm *a = &state.codes[code].alarms[i];
        if (!a->is_relayed && (subject == NULL || strcmp(a->subject, word) == 0))
            (void)set_severity_of_alarm_cause(a, ALARM_NONE);
    }
    unlock_alarm_state();
}

void alarm_set_level(enum alarm_code code, const char *subject, enum alarm_level level)
{
    char word[ALARM_SUBJECT_SIZE];
    if (level == ALARM_NONE) {
        alarm_clear(code, subject);
        return;
    }
    sanitise_alarm_subject(subject, word);
    lock_alarm_state();
    struct alarm *a = find_or_add_alarm(code, word);
    log_alarm_transition(a, activate_alarm_at_level(a, level, false));
    unlock_alarm_state();
}

void alarm_set_if(enum alarm_code code, const char *subject, bool has_cause)
{
    alarm_set_level(code, subject, has_cause ? default_alarm_level(code) : ALARM_NONE);
}

void alarm_raise_only_for_subjects(enum alarm_code code, const char *const *subjects, size_t n)
{
    bool has_cause[SLOTS] = {0};
    lock_alarm_state();
    struct alarm *all = state.codes[code].alarms;
    for (size_t i = 0; i < n; i++) {
        char word[ALARM_SUBJECT_SIZE];
        sanitise_alarm_subject(subjects[i], word);
        struct alarm *a = find_or_add_alarm(code, word);
        has_cause[a - all] = true;
        log_alarm_transition(a, set_severity_of_alarm_cause(a, default_alarm_level(code)));
    }
    for (size_t i = 0; i < state.codes[code].n; i++)
        if (!has_cause[i] && !all[i].is_relayed)
            (void)set_severity_of_alarm_cause(&all[i], ALARM_NONE);
    unlock_alarm_state();
}

/* --- Listing and counting the active alarms --------------------------------------------------- */

static int compare_alarms(const void *left, const void *right)
{
    const struct alarm *a = left, *b = right;
    if (a->level != b->level) return (int)b->level - (int)a->level;
    return time_cmp(a->since, b->since);
}

enum gz_err alarm_list_init(struct alarm_list *out)
{
    size_t n = 0;
    lock_alarm_state();
    for (size_t c = 0; c < ALARM_CODES; c++) n += state.codes[c].n;
    struct alarm *all = calloc(n + 1, sizeof *all);
    for (size_t c = 0, at = 0; all != NULL && c < ALARM_CODES; at += state.codes[c++].n)
        memcpy(all + at, state.codes[c].alarms, state.codes[c].n * sizeof *all);
    unlock_alarm_state();
    if (all == NULL) return GZ_MEMORY;
    qsort(all, n, sizeof *all, compare_alarms);
    *out = (struct alarm_list){n, all};
    return GZ_OK;
}

void alarm_list_fini(struct alarm_list *list)
{
    free(list->alarms);
    *list = (struct alarm_list){0};
}

enum alarm_level alarm_cause_of(enum alarm_code code)
{
    enum alarm_level level = ALARM_NONE;
    if (state.codes[code].n == 0) return level;
    lock_alarm_state();
    for (size_t i = 0; i < state.codes[code].n; i++) {
        const struct alarm *a = &state.codes[code].alarms[i];
        if (!a->is_relayed && a->cause > level) level = a->cause;
    }
    unlock_alarm_state();
    return level;
}

struct alarm_transition_counts alarm_get_transition_counts(enum alarm_code code)
{
    lock_alarm_state();
    const struct alarm_transition_counts counts = state.codes[code].counts;
    unlock_alarm_state();
    return counts;
}

/* --- Expiring, acknowledging, restoring and importing alarms ---------------------------------- */

void alarm_end_resolved_alarms(int64_t cause_gone_ms)
{
    const struct alarm_event tick = {.kind = ALARM_TICK, .quiet_ms = cause_gone_ms};
    const uint64_t           withheld = log_withheld_count();
    lock_alarm_state();
    if (withheld != state.withheld) {
        struct alarm *a = find_or_add_alarm(ALARM_SECRET_REFUSED, "log");
        log_alarm_transition(a, set_severity_of_alarm_cause(a, default_alarm_level(a->code)));
    }
    state.withheld = withheld;
    for (enum alarm_code c = 0; c < ALARM_CODES; c++) {
        for (size_t i = 0; i < state.codes[c].n; i++)
            log_alarm_transition(&state.codes[c].alarms[i],
                                 apply_alarm_event(&state.codes[c].alarms[i], tick));
        remove_ended_alarms(c);
    }
    state.ticked = clock_now();
    unlock_alarm_state();
}

struct time alarm_time_of_last_expiry_check(void)
{
    lock_alarm_state();
    const struct time ticked = state.ticked;
    unlock_alarm_state();
    return ticked;
}

enum gz_err alarm_mark_acknowledged(enum alarm_code code, const char *subject, const char *by)
{
    lock_alarm_state();
    struct alarm *a = find_alarm(code, subject);
    if (a != NULL)
        log_alarm_transition(
            a, apply_alarm_event(a, (struct alarm_event){.kind = ALARM_ACKNOWLEDGE, .by = by}));
    remove_ended_alarms(code);
    unlock_alarm_state();
    return a == NULL ? GZ_MISSING : GZ_OK;
}

void alarm_restore(const struct alarm *saved)
{
    struct alarm restored = *saved;
    sanitise_alarm_subject(saved->subject, restored.subject);
    if (!alarm_survives_restart(&restored)) return;
    lock_alarm_state();
    struct alarm *a = find_or_add_alarm(restored.code, restored.subject);
    *a = restored;
    log_alarm_message(a, LOG_ALARM, "stands from before the start level=%s",
                      alarm_level_name(a->level));
    unlock_alarm_state();
}

static bool is_alarm_in_list(const struct alarm_list *list, const struct alarm *a)
{
    for (const struct alarm *b = list->alarms; b < list->alarms + list->n; b++)
        if (b->code == a->code && strcmp(b->subject, a->subject) == 0) return true;
    return false;
}

void alarm_import_from_chain_node_process(const struct alarm_list *peer_alarms)
{
    lock_alarm_state();
    for (size_t c = 0; c < ALARM_CODES; c++)
        for (size_t i = 0; i < state.codes[c].n; i++) {
            struct alarm *a = &state.codes[c].alarms[i];
            if (a->is_relayed && !is_alarm_in_list(peer_alarms, a))
                (void)set_severity_of_alarm_cause(a, ALARM_NONE);
        }
    for (const struct alarm *b = peer_alarms->alarms; b < peer_alarms->alarms + peer_alarms->n;
         b++) {
        char word[ALARM_SUBJECT_SIZE];
        sanitise_alarm_subject(b->subject, word);
        struct alarm *a = find_or_add_alarm(b->code, word);
        /* A new alarm from the other process is raised here even if its cause is already gone, so
         * that a short problem between two polls is not missed. */
        const bool    is_new = a->level == ALARM_NONE;
        a->is_relayed |= is_new;
        if (is_new) log_alarm_transition(a, set_severity_of_alarm_cause(a, b->level));
        log_alarm_transition(a, set_severity_of_alarm_cause(a, b->cause));
    }
    unlock_alarm_state();
}

void alarm_mark_as_having_supporting_files(enum alarm_code code)
{
    lock_alarm_state();
    for (size_t i = 0; i < state.codes[code].n; i++) {
        state.needs_save |= !state.codes[code].alarms[i].has_evidence;
        state.codes[code].alarms[i].has_evidence = true;
    }
    unlock_alarm_state();
}

void alarm_set_save_callback(void (*save)(void))
{
    lock_alarm_state();
    state.save = save;
    unlock_alarm_state();
}
