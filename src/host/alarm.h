/* The alarm state of this process, which the status command, the metrics, the log and the
 * notifications all read (docs/reference/alarms.md). Any thread may call any function, even while
 * it holds its own locks. An alarm has a code and a subject. The subject names a court, a file or a
 * key, never a person or a loan, and is "" if the code needs none. */
#pragma once
#include "compliance/alarm_state_machine.h"

enum {
    ALARM_PROBE_MS = 3000, /* The interval between periodic health checks (host/worker.h). */
    /* The most subjects (such as courts or files) per alarm code. The rest share the name
     * "others". */
    ALARM_SUBJECTS_MAX = 32,
};

/* --- Raising and clearing alarms -------------------------------------------------------------- */

/* Raises an alarm that lasts until alarm_clear, and logs the message on every call. The alarm gets
 * the severity defined for its code, or else the level "orange". */
[[gnu::format(printf, 4, 5)]] void alarm_raise(enum alarm_code code, const char *subject,
                                               const char *component, const char *format, ...);
/* Raises and logs an alarm for a momentary event. The alarm ends after a minute, unless the event
 * recurs or the alarm is of a kind that is saved across restarts. */
[[gnu::format(printf, 4, 5)]] void alarm_pulse(enum alarm_code code, const char *subject,
                                               const char *component, const char *format, ...);
/* Reports that an alarm's cause is gone, for all subjects if `subject` is NULL. It costs one atomic
 * read if the code has no alarm, so it may be called after every success. */
void                               alarm_clear(enum alarm_code code, const char *subject);
/* Reports the result of a periodic check: sets the alarm's level, or reports with ALARM_NONE that
 * its cause is gone. Only changes are logged. */
void alarm_set_level(enum alarm_code code, const char *subject, enum alarm_level level);
/* Raises the alarm at its code's default level if `has_cause`, and otherwise reports that its cause
 * is gone. Only changes are logged. */
void alarm_set_if(enum alarm_code code, const char *subject, bool has_cause);
/* Raises this alarm for exactly the given `subjects`, such as courts or files, at its default
 * level. For all other subjects, the problem is reported as gone. */
void alarm_raise_only_for_subjects(enum alarm_code code, const char *const *subjects, size_t n);

/* --- Listing and counting the active alarms --------------------------------------------------- */

/* A copy of all active alarms, sorted by level (highest first) and then by age (oldest first). */
struct alarm_list {
    size_t        n;
    struct alarm *alarms;
};
enum gz_err      alarm_list_init(struct alarm_list *out); /* Fails only with GZ_MEMORY. */
void             alarm_list_fini(struct alarm_list *list);
/* Returns the highest level among this code's alarms whose cause is still present. */
enum alarm_level alarm_cause_of(enum alarm_code code);
/* How many alarms of one code have begun and ended since the process started. */
struct alarm_transition_counts {
    uint64_t raised, ended;
};
struct alarm_transition_counts alarm_get_transition_counts(enum alarm_code code);

/* --- Expiring, acknowledging, restoring and importing alarms ---------------------------------- */

/* Ends the alarms whose cause has been gone for cause_gone_ms. Call it periodically. */
void        alarm_end_resolved_alarms(int64_t cause_gone_ms);
struct time alarm_time_of_last_expiry_check(void);
/* Marks an alarm as acknowledged by an operator; some alarm codes end when acknowledged. To store
 * the operator's text too, use alarm_acknowledge_with_note. GZ_MISSING: no such alarm is active. */
enum gz_err alarm_mark_acknowledged(enum alarm_code code, const char *subject, const char *by);
/* Reinstates an alarm that was saved before the restart. */
void        alarm_restore(const struct alarm *saved);
/* Imports the current alarms of the blockchain process that runs beside this server. An alarm that
 * was imported earlier but is missing from `peer_alarms` counts as resolved. */
void        alarm_import_from_chain_node_process(const struct alarm_list *peer_alarms);
/* Marks each active alarm with this code as having supporting files in the `evidence` folder. */
void        alarm_mark_as_having_supporting_files(enum alarm_code code);
/* Registers the callback that saves the alarms which survive a restart. It runs after they change,
 * without the state's lock held. */
void        alarm_set_save_callback(void (*save)(void));
