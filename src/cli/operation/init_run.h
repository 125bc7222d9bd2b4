/* One run of a command that sets something up: all that it writes stays, or nothing. It never
 * writes over a file. Each refusal is said on standard error; the code is for the exit status. */
#pragma once
#include <jansson.h>

#include "core/key.h"

enum { INIT_PATH_SIZE = 1024, INIT_FOLDERS_MAX = 2, INIT_FILE_MAX = 1024 * 1024 };
enum { INIT_PRIVATE = 0700, INIT_PUBLIC = 0755 }; /* of folders */

struct init_run {
    const char *command; /* "init-bank" */
    json_t     *made;    /* paths, in the order in which they came */
    struct init_claim {
        const char *folder;
        int         lock;
        unsigned    mode;
    } claims[INIT_FOLDERS_MAX];
    size_t claims_n;
    bool   has_refused;
};

/* From here on SIGINT, SIGTERM and SIGHUP wait for the end of the process. */
struct init_run                                   init_run_begin(const char *command);
/* Keeps all that was written if e is GZ_OK, else removes it. The exit status. */
int                                               init_run_end(struct init_run *r, enum gz_err e);
/* GZ_MALFORMED */
__attribute__((format(printf, 2, 3))) enum gz_err init_refuse(struct init_run *r,
                                                              const char      *format, ...);

/* A folder for this run alone: new, empty, or left by a run that was killed, which is cleared.
 * The text is borrowed until the end. */
enum gz_err init_claim_folder(struct init_run *r, const char *folder, unsigned mode);
/* False while a run has it claimed, and after that run was killed. */
bool        init_is_finished(const char *folder);
/* Makes it with its parents, where it is not there. */
enum gz_err init_make_folder(struct init_run *r, const char *folder, unsigned mode);
/* A file that is there with this very content counts as written, so a killed run can be repeated.
 * name may have one folder before it, which is made. */
enum gz_err init_write(struct init_run *r, const char *folder, const char *name,
                       struct bytes content);
enum gz_err init_write_secret(struct init_run *r, const char *folder, const char *name,
                              struct bytes content);
enum gz_err init_write_json(struct init_run *r, const char *folder, const char *name,
                            const json_t *j);
/* A signing key as PURPOSE.pem; its public half becomes the member PURPOSE of described. Suite and
 * names are those of described: "suite", "organisation", and of a log "origin". */
enum gz_err init_write_key(struct init_run *r, const char *folder, enum key_purpose purpose,
                           json_t *described);
/* Both master keys. One that is there stays. has_data: a process has run here, and a new key would
 * open nothing of what it has sealed. */
enum gz_err init_write_masters(struct init_run *r, const char *folder, bool has_data);

bool        init_is_there(const char *folder, const char *name);
/* folder NULL: name is a path. */
enum gz_err init_read(struct init_run *r, const char *folder, const char *name, struct buf *out);
enum gz_err init_read_json(struct init_run *r, const char *folder, const char *name, json_t **out);
/* Appends it as init_write_json writes it. */
enum gz_err init_json_text(const json_t *j, struct buf *out);
