/* Saves alarms in files, because some server processes have no database. alarms.json holds the
 * alarms that survive a restart, and alarm-notes.jsonl the operators' notes. */
#pragma once
#include <jansson.h>

#include "host/alarm.h"

/* The longest operator's note, and how much of the notes file is read back, both in bytes. */
enum { ALARM_NOTE_MAX = 2000, ALARM_NOTES_READ_MAX = 64 * 1024 };

/* Restores the alarms saved in the folder, and saves later changes there. An unreadable file raises
 * an alarm of its own. GZ_LIMIT: the path is too long. */
enum gz_err alarm_persistence_start(const char *folder);
/* Retries saving the alarms to their file if the last write failed. */
void        alarm_persistence_retry_save(void);

struct alarm_operator_note {
    enum alarm_code code;
    const char     *subject; /* NULL means every alarm of the code. */
    /* The operator's name (under ALARM_NAME_SIZE bytes) and a description of the action taken. */
    const char     *operator_name, *text;
};
/* Validates an operator's note on an alarm. Returns GZ_MALFORMED if the name or text is empty, too
 * long or not UTF-8, or contains an authentication secret such as a password. */
enum gz_err alarm_note_validate(const struct alarm_operator_note *note);
/* Stores an operator's note and marks the alarm as acknowledged; some alarm codes end when
 * acknowledged. GZ_MALFORMED: the note is invalid. GZ_MISSING: no such alarm is active. GZ_IO: the
 * note was not stored, and the alarm is unchanged. */
enum gz_err alarm_acknowledge_with_note(const struct alarm_operator_note *note);
/* Returns the most recent notes, oldest first, as a new array of
 * {"at","code","subject","since","by","text"}. Unreadable lines are skipped. */
json_t     *alarm_read_operator_notes(void);
