#include "app/evidence/take_inbox.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/evidence/result_file.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "host/host.h"
#include "host/path_text.h"
#include "host/settled_file.h"

static const char mark[] = ".ok", control[] = ".ctl", result[] = ".result.csv";

static const struct {
    const char *code, *hint;
} wait_kinds[] = {
#define INBOX_WAIT_ROW(name, code, hint) {code, hint},
    INBOX_WAIT_TABLE(INBOX_WAIT_ROW)
#undef INBOX_WAIT_ROW
};

const char *inbox_wait_code(enum inbox_wait_kind k)
{
    return wait_kinds[k].code;
}

const char *inbox_wait_hint(enum inbox_wait_kind k)
{
    return wait_kinds[k].hint;
}

/* A batch file that is complete. */
struct inbox_file {
    const char         *inbox, *done;
    char                name[NAME_MAX + 1], target[NAME_MAX + 1]; /* its name here, and there */
    const char         *code;                                     /* of the last defect */
    enum submit_outcome outcome;
    struct submit_door  door;
};

enum gz_err inbox_check(const char *inbox, const char *done)
{
    struct stat a, b;
    if (stat(inbox, &a) != 0 || stat(done, &b) != 0) return GZ_MISSING;
    if (!S_ISDIR(a.st_mode) || !S_ISDIR(b.st_mode)) return GZ_MALFORMED;
    return a.st_dev == b.st_dev && a.st_ino != b.st_ino ? GZ_OK : GZ_MALFORMED;
}

/* Linux renames nothing from one mount to another, also of one file system, and says that before it
 * refuses to rename ".". systemd makes a mount of each path that a service may write. */
bool inbox_can_move(const char *inbox, const char *done)
{
    char from[PATH_MAX], to[PATH_MAX];
    if (access(inbox, R_OK | W_OK | X_OK) != 0 || access(done, R_OK | W_OK | X_OK) != 0 ||
        path_join(inbox, ".", from, sizeof from) != GZ_OK ||
        path_join(done, ".", to, sizeof to) != GZ_OK)
        return false;
    return rename(from, to) == 0 || errno != EXDEV;
}

/* --- paths ------------------------------------------------------------------------------------ */

static enum gz_err path_of(const char *folder, const char *name, const char *suffix,
                           char out[PATH_MAX])
{
    char whole[NAME_MAX + sizeof ".result.csv"];
    if (snprintf(whole, sizeof whole, "%s%s", name, suffix) >= (int)sizeof whole) return GZ_LIMIT;
    return path_join(folder, whole, out, PATH_MAX);
}

static bool is_there(const char *path)
{
    struct stat s;
    return lstat(path, &s) == 0;
}

/* name, name~2, name~3 …; a name that is no UTF-8 becomes readable there, where it fits. */
static enum gz_err nth_name(struct inbox_file *f, unsigned n)
{
    char suffix[16] = "", text[PATH_TEXT_NAME_SIZE];
    if (n > 1) (void)snprintf(suffix, sizeof suffix, "~%u", n);
    const bool fits = strlen(path_text(f->name, text, sizeof text)) <= INBOX_NAME_MAX;
    const int  made = snprintf(f->target, sizeof f->target, "%s%s", fits ? text : f->name, suffix);
    return made < (int)sizeof f->target ? GZ_OK : GZ_LIMIT;
}

/* Was path made, or renamed to its name, before other was? Nobody can set that time. */
static bool is_older(const char *path, const char *other)
{
    struct stat a, b;
    if (stat(path, &a) != 0 || stat(other, &b) != 0) return false;
    return a.st_ctim.tv_sec != b.st_ctim.tv_sec ? a.st_ctim.tv_sec < b.st_ctim.tv_sec
                                                : a.st_ctim.tv_nsec <= b.st_ctim.tv_nsec;
}

/* The first of them that is not in done. *last: the one before it, 0: there is none. */
static enum gz_err find_target(struct inbox_file *f, unsigned *last)
{
    char path[PATH_MAX];
    for (*last = 0; *last < INBOX_NAMES_MAX; ++*last) {
        TRY(nth_name(f, *last + 1));
        TRY(path_of(f->done, f->target, "", path));
        if (!is_there(path)) return GZ_OK;
    }
    return GZ_LIMIT;
}

/* The file is not here. Did a crash come between its move and the end of its mark? Then its result
 * is younger than the mark. Else the mark has come first, and an older file of this name lies
 * there. */
static enum gz_err find_moved(struct inbox_file *f, unsigned last, bool *was_moved)
{
    char marked[PATH_MAX], told[PATH_MAX];
    *was_moved = false;
    TRY(path_of(f->inbox, f->name, mark, marked));
    for (unsigned n = last; n > 0 && !*was_moved; n--) { /* it may have a deleted file's name */
        TRY(nth_name(f, n));
        TRY(path_of(f->done, f->target, result, told));
        *was_moved = is_older(marked, told);
    }
    return GZ_OK;
}

/* --- one file --------------------------------------------------------------------------------- */

static enum gz_err move(const struct inbox_file *f, const char *suffix)
{
    char from[PATH_MAX], to[PATH_MAX];
    TRY(path_of(f->inbox, f->name, suffix, from));
    TRY(path_of(f->done, f->target, suffix, to));
    if (!is_there(from)) return GZ_OK;
    TRY(file_rename(from, to));
    TRY(folder_sync(f->done));
    return folder_sync(f->inbox);
}

/* The batch file is gone from the inbox: so go what belonged to it. */
static enum gz_err clear(const struct inbox_file *f)
{
    char path[PATH_MAX];
    TRY(move(f, control));
    TRY(path_of(f->inbox, f->name, mark, path));
    return unlink(path) == 0 || errno == ENOENT ? GZ_OK : GZ_IO;
}

static void note_defect(void *ctx, const struct intake_defect *d)
{
    struct inbox_file *f = ctx;
    f->code = d->code;
}

static void note_outcome(void *ctx, const struct batch *b, enum submit_outcome outcome)
{
    struct inbox_file *f = ctx;
    (void)b;
    f->outcome = outcome;
}

static enum gz_err take(const struct bank *bank, struct db *db, struct inbox_file *f)
{
    const struct submit_listener noting = {.ctx = f, .defect = note_defect, .file = note_outcome};
    DEFER(result_file_fini)
    struct result_file           told = {.folder = f->done, .name = f->target, .next = &noting};
    const struct submit_listener listener = result_file_listener(&told);
    char                         path[PATH_MAX];
    TRY(path_of(f->inbox, f->name, "", path));
    TRY(submit_batch(bank, db, path, &f->door, &listener));
    TRY(told.error);
    assert(told.finished);
    TRY(move(f, ""));
    return clear(f);
}

/* Nobody waits for an answer here, so the log and the bank's status tell what was not even read. */
static void count_taken(const struct inbox_file *f, struct inbox_counts *c)
{
    c->taken++;
    if (f->outcome != SUBMIT_UNREADABLE) return;
    c->unread++;
    c->unread_s = clock_now().s;
    (void)path_text(f->target, c->unread_name, sizeof c->unread_name);
    log_line(LOG_WARNING, "inbox", "a file was refused whole code=%s: see its result", f->code);
}

/* --- what waits ------------------------------------------------------------------------------- */

/* A round: all names of the folder, and what is found. */
struct round {
    struct folder_list   names;
    bool                *is_marked; /* each of them: a mark means it */
    struct time          now;
    struct inbox_counts *counts;
    const struct round  *before; /* between whose rows this one looks for what may pass; or NULL */
    bool                 has_taken;
};

static void round_fini(struct round *r)
{
    folder_list_fini(&r->names);
    free(r->is_marked);
}

static void note_wait(struct round *r, const char *name, enum inbox_wait_kind kind)
{
    struct inbox_counts *c = r->counts;
    if (r->before != NULL) return; /* the next whole round tells it */
    if (c->waiting < INBOX_WAITS_MAX) {
        struct inbox_wait *w = &c->waits[c->waiting];
        w->kind = kind;
        (void)path_text(name, w->name, sizeof w->name);
    }
    c->waiting++;
}

static int64_t ns_of(int64_t s, int64_t ns)
{
    return s * 1000000000 + ns;
}

/* A mark that was there before the file, or before its last bytes, does not say that these are all.
 * A file's time of change is its writer's to set; it counts where the system set it. */
static bool is_early(const char *mark_path, const char *path)
{
    struct statx   m, f;
    const unsigned want = STATX_BASIC_STATS | STATX_BTIME;
    if (statx(AT_FDCWD, mark_path, 0, want, &m) != 0 || statx(AT_FDCWD, path, 0, want, &f) != 0)
        return false;
    const int64_t marked = ns_of(m.stx_ctime.tv_sec, m.stx_ctime.tv_nsec);
    const int64_t written = ns_of(f.stx_mtime.tv_sec, f.stx_mtime.tv_nsec);
    const int64_t made = ns_of(f.stx_btime.tv_sec, f.stx_btime.tv_nsec);
    return ((f.stx_mask & STATX_BTIME) != 0 && made > marked) ||
           (written > marked && written <= ns_of(f.stx_ctime.tv_sec, f.stx_ctime.tv_nsec));
}

/* In a sticky folder a file is moved by its owner or the folder's alone. */
static bool is_held_fast(const char *inbox, const char *path)
{
    struct stat folder, file;
    const uid_t we = geteuid();
    return we != 0 && stat(inbox, &folder) == 0 && lstat(path, &file) == 0 &&
           (folder.st_mode & S_ISVTX) != 0 && folder.st_uid != we && file.st_uid != we;
}

/* Why a file must wait although it is marked; INBOX_WAIT_KINDS: it need not. A link could lead out
 * of the folder. */
static enum inbox_wait_kind look_at_marked(const struct inbox_file *f, const char *mark_path,
                                           const char *path)
{
    struct stat           s;
    DEFER(file_close) int fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    if (lstat(path, &s) != 0 || !S_ISREG(s.st_mode)) return INBOX_WAIT_KIND;
    if (!inbox_can_move(f->inbox, f->done) || is_held_fast(f->inbox, path) ||
        is_held_fast(f->inbox, mark_path))
        return INBOX_WAIT_FIXED;
    if (access(path, R_OK) != 0) return INBOX_WAIT_UNREADABLE;
    if (is_early(mark_path, path)) return INBOX_WAIT_EARLY;
    return fd < 0 || file_is_settled(fd) ? INBOX_WAIT_KINDS : INBOX_WAIT_WRITER;
}

/* What has lain there too long without a mark, or half copied. */
static void find_forgotten(struct round *r, const char *inbox)
{
    char        path[PATH_MAX];
    struct stat s;
    for (int i = 0; i < r->names.n; i++) {
        const char           *name = r->names.entries[i]->d_name;
        const enum batch_name what = batch_name_of(name);
        if (r->is_marked[i] || (what != BATCH_NAME_ROWS && what != BATCH_NAME_HALF)) continue;
        if (path_join(inbox, name, path, sizeof path) != GZ_OK || lstat(path, &s) != 0) continue;
        if (S_ISDIR(s.st_mode) || s.st_ctim.tv_sec + INBOX_PATIENCE_S > r->now.s) continue;
        note_wait(r, name, what == BATCH_NAME_HALF ? INBOX_WAIT_HALF : INBOX_WAIT_MARK);
    }
}

/* --- marks ------------------------------------------------------------------------------------ */

/* "day.csv" of "day.csv.ok", "day.csv.OK", "day.csv.ok.txt". False: the name is no mark. */
static bool read_mark(const char *name, char about[NAME_MAX + 1])
{
    static const char *const ends[] = {".ok", ".ok.txt"};
    for (size_t i = 0; i < COUNT_OF(ends); i++) {
        const size_t n = strlen(name), m = strlen(ends[i]);
        if (n <= m || !batch_name_ends(name, ends[i])) continue;
        (void)snprintf(about, NAME_MAX + 1, "%.*s", (int)(n - m), name);
        return true;
    }
    return false;
}

/* The first name that is not before text: they are sorted by their bytes. */
static int first_from(const struct folder_list *l, const char *text)
{
    int from = 0, to = l->n;
    while (from < to) {
        const int at = from + (to - from) / 2;
        if (strcmp(l->entries[at]->d_name, text) < 0) from = at + 1;
        else to = at;
    }
    return from;
}

/* -1: it is not there. */
static int find_name(const struct folder_list *l, const char *name)
{
    const int at = first_from(l, name);
    return at < l->n && strcmp(l->entries[at]->d_name, name) == 0 ? at : -1;
}

/* How many files a mark may mean: the one of this very name, or else those that have an ending
 * behind it. *at: the first. */
static int find_marked(const struct folder_list *l, const char *about, int *at)
{
    const size_t n = strlen(about);
    int          found = 0;
    for (int i = first_from(l, about); i < l->n; i++) {
        const char *name = l->entries[i]->d_name;
        if (strncmp(name, about, n) != 0) break;
        const bool is_it = name[n] == 0, ends = name[n] == '.' && strchr(name + n + 1, '.') == NULL;
        if (!submit_is_batch(name) || !(is_it || ends)) continue;
        if (found++ == 0) *at = i;
        if (is_it) break; /* it stands before all others */
    }
    return found;
}

/* The mark's file is not here. */
static enum gz_err clear_moved(struct round *r, struct inbox_file *f, const char *mark_name)
{
    unsigned last;
    bool     was_moved;
    TRY(find_target(f, &last));
    TRY(find_moved(f, last, &was_moved));
    if (was_moved) return clear(f);
    note_wait(r, mark_name, INBOX_WAIT_FILE);
    return GZ_OK;
}

/* After a crash the name of the mark alone must say whose it is. */
static enum gz_err take_ready(const struct bank *bank, struct db *db, struct inbox_file *f,
                              const char *mark_path, struct round *r)
{
    char     path[PATH_MAX];
    unsigned last;
    TRY(path_of(f->inbox, f->name, mark, path));
    if (strcmp(mark_path, path) != 0) TRY(file_rename(mark_path, path));
    TRY(find_target(f, &last));
    TRY(take(bank, db, f));
    count_taken(f, r->counts);
    r->has_taken = true;
    return GZ_OK;
}

/* A mark that was renamed looks new, though the round before has its file in hand. */
static bool may_pass(const struct bank *bank, const struct round *before, const char *name,
                     const char *path)
{
    const int at = find_name(&before->names, name);
    if (at >= 0 && before->is_marked[at]) return false;
    return file_may_pass(catalog_mapping(bank->catalog, name), path);
}

static enum gz_err take_marked(const struct bank *bank, struct db *db, struct inbox_file *f,
                               const char *mark_name, struct round *r)
{
    char mark_path[PATH_MAX], path[PATH_MAX];
    int  at = 0;
    if (!read_mark(mark_name, f->name)) return GZ_OK;
    const int found = find_marked(&r->names, f->name, &at);
    if (found == 0) return clear_moved(r, f, mark_name);
    if (found > 1) {
        note_wait(r, mark_name, INBOX_WAIT_TWO_FILES);
        return GZ_OK;
    }
    r->is_marked[at] = true;
    (void)snprintf(f->name, sizeof f->name, "%s", r->names.entries[at]->d_name);
    TRY(path_of(f->inbox, mark_name, "", mark_path));
    TRY(path_of(f->inbox, f->name, "", path));
    if (r->before != NULL && !may_pass(bank, r->before, f->name, path)) return GZ_OK;
    const enum inbox_wait_kind why = look_at_marked(f, mark_path, path);
    if (why == INBOX_WAIT_KINDS) return take_ready(bank, db, f, mark_path, r);
    note_wait(r, f->name, why);
    return GZ_OK;
}

/* --- the folder ------------------------------------------------------------------------------- */

static int is_visible(const struct dirent *d)
{
    return d->d_name[0] != '.' && strlen(d->d_name) <= INBOX_NAME_MAX;
}

static enum gz_err round_begin(const char *inbox, struct round *r)
{
    const enum gz_err e = folder_list_read(inbox, is_visible, &r->names);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_IO : e; /* it was there at start */
    r->is_marked = calloc((size_t)r->names.n + 1, sizeof *r->is_marked);
    return r->is_marked == NULL ? GZ_MEMORY : GZ_OK;
}

/* Who looks between two groups of rows for files that were marked since the round began. */
struct passing {
    const struct bank  *bank;
    struct db          *db;
    const char         *inbox, *done;
    const struct round *round;
    int64_t             next_ms; /* not before */
};

/* A folder of thousands is looked through less often, so that its own files lose little by it. */
static enum gz_err take_passing(struct passing *p)
{
    enum { REST = 20 /* times as long as a look took */ };
    DEFER(round_fini)
    struct round      r = {.now = p->round->now, .counts = p->round->counts, .before = p->round};
    struct inbox_file f = {.inbox = p->inbox, .done = p->done, .door = {.kind = DOOR_INBOX}};
    const int64_t     began_ms = clock_monotonic_ms();
    TRY(round_begin(p->inbox, &r));
    for (int i = 0; i < r.names.n && !r.has_taken; i++) {
        const char *name = r.names.entries[i]->d_name;
        if (find_name(&p->round->names, name) < 0) TRY(take_marked(p->bank, p->db, &f, name, &r));
    }
    if (!r.has_taken) p->next_ms = began_ms + REST * (clock_monotonic_ms() - began_ms);
    return GZ_OK;
}

/* What fails here waits for the next round, which tells the error. */
static void let_one_pass(void *ctx)
{
    struct passing *p = ctx;
    if (clock_monotonic_ms() >= p->next_ms && take_passing(p) != GZ_OK) p->next_ms = INT64_MAX;
}

static enum gz_err take_all(const struct bank *bank, struct db *db, struct inbox_file *f,
                            struct round *r)
{
    enum gz_err first = GZ_OK;
    for (int i = 0; i < r->names.n; i++) {
        const enum gz_err one = take_marked(bank, db, f, r->names.entries[i]->d_name, r);
        if (first == GZ_OK) first = one;
        if (one != GZ_OK && one != GZ_IO && one != GZ_LIMIT) break; /* no other would fare better */
    }
    return first;
}

enum gz_err inbox_take(const struct bank *bank, struct db *db, const char *inbox, const char *done,
                       struct time now, struct inbox_counts *counts)
{
    DEFER(round_fini) struct round r = {.now = now, .counts = counts};
    struct passing    p = {.bank = bank, .db = db, .inbox = inbox, .done = done, .round = &r};
    struct inbox_file f = {.inbox = inbox,
                           .done = done,
                           .door = {.kind = DOOR_INBOX, .between = let_one_pass, .ctx = &p}};
    TRY(round_begin(inbox, &r));
    counts->waiting = 0;
    const enum gz_err taken = take_all(bank, db, &f, &r);
    find_forgotten(&r, inbox);
    return taken;
}
