/* What a process keeps of its alarms in its folder, since a witness has no database: those that
 * outlive a restart in alarms.json, and what people have noted in alarm-notes.jsonl. */
#pragma once
#include <jansson.h>

#include "host/alarm.h"

enum { ALARM_NOTE_MAX = 2000, ALARM_NOTES_READ_MAX = 64 * 1024 }; /* bytes */

/* Takes over what an earlier process left in the folder, and keeps changes there from now on. A
 * file that cannot be read is itself an alarm. GZ_LIMIT: the path is too long. */
enum gz_err alarm_file_open(const char *folder);
/* Writes again what the disk has refused. */
void        alarm_file_retry(void);

struct alarm_note {
    enum alarm_code code;
    const char     *subject;   /* NULL: each alarm of the code */
    const char     *by, *text; /* who, in fewer than ALARM_NAME_SIZE bytes, and what he did */
};
/* GZ_MALFORMED: name or text is empty, too long or no UTF-8, or holds what authenticates a person.
 */
enum gz_err alarm_note_check(const struct alarm_note *note);
/* Keeps the note, then marks the alarm, which ends it if its row says so. As alarm_note_check;
 * GZ_MISSING: no such alarm stands. GZ_IO: the note was not kept, and the alarm is as before. */
enum gz_err alarm_note(const struct alarm_note *note);
/* The newest notes, the oldest first: a new array of {"at","code","subject","since","by","text"}.
 * It lacks what cannot be read. */
json_t     *alarm_notes_read(void);
