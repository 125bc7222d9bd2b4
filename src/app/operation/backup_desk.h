/* The backups of a running bank or platform: those that somebody asks for and those that are due,
 * one at a time, and what is known of them. Thread-safe. */
#pragma once
#include "app/operation/backup_check.h"
#include "app/operation/backup_state.h"

enum {
    BACKUP_CHECK_EVERY_S = 7 * 24 * 3600,
    BACKUP_AGAIN_S = 10 * 60,        /* after one that failed */
    BACKUP_CHECK_AGAIN_S = 6 * 3600, /* likewise, unless there is a new backup */
};

/* What they point to outlives the desk. */
struct backup_desk_options {
    struct backup_source source;       /* is_over is the desk's */
    struct backup_trial  trial;        /* source is the desk's */
    const char          *folder;       /* of the process */
    const char          *shelf;        /* where it backs up by itself; "": nowhere */
    unsigned             keep;         /* so many there */
    int                  daily_minute; /* of Beijing's day */
};
struct backup_desk;
enum gz_err backup_desk_open(const struct backup_desk_options *o, struct backup_desk **out);
/* What is under way ends soon with GZ_BUSY, and so does all that is asked later. */
void        backup_desk_stop(struct backup_desk *d);
void        backup_desk_close(struct backup_desk **d); /* for DEFER */

struct backup_source backup_desk_source(const struct backup_desk *d);

/* As backup_make; folder NULL: the shelf. */
enum gz_err backup_desk_make(struct backup_desk *d, const char *folder, struct backup_made *out,
                             struct buf *why);
/* As backup_check, of a file, or of the newest in a folder; NULL: on the shelf. */
enum gz_err backup_desk_check(struct backup_desk *d, const char *place, char file[BACKUP_PATH_SIZE],
                              struct backup_checked *out, struct buf *why);

/* Does what is due; the log and the alarms tell how it went. */
void backup_desk_work(struct backup_desk *d);
/* Sets the indicators, and the alarm after a destruction. Does not wait for work. */
void backup_desk_measure(struct backup_desk *d);

enum backup_duty { BACKUP_NOTHING_DUE, BACKUP_MAKE_DUE, BACKUP_CHECK_DUE };
/* For a process with a shelf. generation: of its master keys now. */
enum backup_duty backup_duty_at(const struct backup_state *s, uint64_t generation, int daily_minute,
                                int64_t now_s);
