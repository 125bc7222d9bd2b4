#include "host/alarm_persistence.h"

#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>
#include <sys/stat.h>

#include "base/beijing.h"
#include "base/text.h"
#include "compliance/tripwire.h"
#include "host/alarm_json.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"

enum { ALARMS_FILE_MAX = 4 * 1024 * 1024, FILE_MODE = 0600 };

static const char alarms_name[] = "alarms.json", notes_name[] = "alarm-notes.jsonl";

static struct {
    /* A writer holds this lock from listing the alarms until they are saved, so that the last write
     * always holds the newest state. */
    pthread_mutex_t lock;
    /* The paths of the saved alarms and the operators' notes. "" means that nothing is saved. */
    char            alarms[PATH_MAX], notes[PATH_MAX];
    _Atomic bool    is_behind;
} files;

/* --- Saving and restoring the alarms that survive a restart ----------------------------------- */

static enum gz_err write_persistent_alarms(void)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    DEFER(json_unref) json_t                *lasting = json_array();
    DEFER(buf_fini) struct buf               text = {0};
    TRY(alarm_list_init(&list));
    for (const struct alarm *a = list.alarms; a < list.alarms + list.n; a++)
        if (alarm_survives_restart(a) && json_array_append_new(lasting, alarm_encode(a)) != 0)
            return GZ_MEMORY;
    TRY(json_add_text(lasting, &text));
    return file_replace(files.alarms, buf_bytes(&text), FILE_MODE);
}

static void save_persistent_alarms(void)
{
    pthread_mutex_lock(&files.lock);
    files.is_behind = write_persistent_alarms() != GZ_OK;
    pthread_mutex_unlock(&files.lock);
}

static enum gz_err restore_persistent_alarms(void)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    DEFER(buf_fini) struct buf               text = {0};
    TRY(file_read(files.alarms, ALARMS_FILE_MAX, &text));
    DEFER(json_unref) json_t *kept = json_parse(buf_bytes(&text));
    if (!json_is_array(kept)) return GZ_CORRUPT;
    TRY(alarm_list_decode(kept, &list));
    for (size_t i = 0; i < list.n; i++) alarm_restore(&list.alarms[i]);
    return GZ_OK;
}

static bool has_persistent_alarms(void)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    if (alarm_list_init(&list) != GZ_OK) return true;
    for (size_t i = 0; i < list.n; i++)
        if (alarm_survives_restart(&list.alarms[i])) return true;
    return false;
}

enum gz_err alarm_persistence_start(const char *folder)
{
    TRY(path_join(folder, notes_name, files.notes, sizeof files.notes));
    TRY(path_join(folder, alarms_name, files.alarms, sizeof files.alarms));
    const enum gz_err e = restore_persistent_alarms();
    if (e != GZ_OK && e != GZ_MISSING)
        alarm_raise(ALARM_EVIDENCE_NOT_KEPT, alarms_name, "alarms",
                    "the alarms from before the start cannot be read, see the log of then: %s",
                    err_name(e));
    alarm_set_save_callback(save_persistent_alarms);
    if (has_persistent_alarms())
        save_persistent_alarms(); /* Saves alarms that were raised earlier in start-up. */
    return GZ_OK;
}

void alarm_persistence_retry_save(void)
{
    if (files.is_behind) save_persistent_alarms();
}

/* --- Storing and reading the notes that operators write on alarms ----------------------------- */

static bool is_valid_note_text(const char *text, size_t max)
{
    const struct bytes b = bytes_str(text);
    return b.n <= max && text_is_utf8(b) && text_says_something(b) &&
           tripwire_text(b) == TRIPWIRE_NONE;
}

enum gz_err alarm_note_validate(const struct alarm_operator_note *note)
{
    return is_valid_note_text(note->operator_name, ALARM_NAME_SIZE - 1) &&
                   is_valid_note_text(note->text, ALARM_NOTE_MAX)
               ? GZ_OK
               : GZ_MALFORMED;
}

/* Appends a line to the notes file. A partial write is truncated, so that the next note starts on a
 * new line. */
static enum gz_err append_line_to_notes_file(struct bytes line)
{
    DEFER(file_close) int fd = -1;
    struct stat           before;
    if (files.notes[0] == 0) return GZ_OK;
    TRY(file_open(files.notes, O_WRONLY | O_CREAT, FILE_MODE, &fd));
    if (fstat(fd, &before) != 0) return GZ_IO;
    if (file_write_all(fd, line.p, line.n, (uint64_t)before.st_size) == GZ_OK) return file_sync(fd);
    TRY(file_truncate(fd, (uint64_t)before.st_size));
    return GZ_IO;
}

static enum gz_err save_alarm_note(const struct alarm *a, const struct alarm_operator_note *note)
{
    DEFER(buf_fini) struct buf line = {0};
    char                       at[TIME_TEXT_SIZE], since[TIME_TEXT_SIZE];
    DEFER(json_unref) json_t  *j =
        json_pack("{ss ss ss ss ss ss}", "at", time_encode(clock_now(), BEIJING_MINUTES, at),
                  "code", alarm_row_of(a->code)->code, "subject", a->subject, "since",
                  time_encode(a->since, BEIJING_MINUTES, since), "by", note->operator_name, "text",
                  note->text);
    TRY(json_add_text(j, &line));
    TRY(buf_add_byte(&line, '\n'));
    pthread_mutex_lock(&files.lock);
    const enum gz_err e = append_line_to_notes_file(buf_bytes(&line));
    pthread_mutex_unlock(&files.lock);
    return e == GZ_OK ? GZ_OK : GZ_IO;
}

enum gz_err alarm_acknowledge_with_note(const struct alarm_operator_note *note)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    size_t                                   noted = 0;
    TRY(alarm_note_validate(note));
    TRY(alarm_list_init(&list));
    for (const struct alarm *a = list.alarms; a < list.alarms + list.n; a++) {
        if (a->code != note->code) continue;
        if (note->subject != NULL && strcmp(a->subject, note->subject) != 0) continue;
        /* Acknowledge the alarm even if its note cannot be saved, as on a full disk. But if
         * acknowledging would end the alarm, the note must be saved first. */
        const enum gz_err e = save_alarm_note(a, note);
        if (e != GZ_OK && alarm_ends_when_acknowledged(a)) return e;
        noted += alarm_mark_acknowledged(a->code, a->subject, note->operator_name) == GZ_OK;
    }
    return noted > 0 ? GZ_OK : GZ_MISSING;
}

static enum gz_err read_end_of_operator_notes_file(struct buf *out)
{
    DEFER(file_close) int fd = open(files.notes, O_RDONLY | O_CLOEXEC);
    struct stat           s;
    if (fd < 0 || fstat(fd, &s) != 0) return GZ_MISSING;
    const size_t n = s.st_size < ALARM_NOTES_READ_MAX ? (size_t)s.st_size : ALARM_NOTES_READ_MAX;
    TRY(buf_reserve(out, n));
    TRY(file_read_all(fd, out->p, n, (uint64_t)s.st_size - n));
    out->n = n;
    return GZ_OK;
}

json_t *alarm_read_operator_notes(void)
{
    DEFER(buf_fini) struct buf tail = {0};
    json_t                    *notes = json_array();
    pthread_mutex_lock(&files.lock);
    (void)!read_end_of_operator_notes_file(&tail);
    pthread_mutex_unlock(&files.lock);
    for (struct bytes rest = buf_bytes(&tail); rest.n > 0;) {
        const size_t end = bytes_find(rest, '\n');
        (void)json_array_append_new(notes, json_loadb((const char *)rest.p, end, 0, NULL));
        rest = bytes_slice(rest, end < rest.n ? end + 1 : end, rest.n);
    }
    return notes;
}
