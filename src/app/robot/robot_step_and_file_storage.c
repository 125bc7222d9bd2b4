/* A task's steps, screenshots and files, encrypted with the key of its loan. */
#include <stdio.h>
#include <string.h>

#include "app/record/loan_text_encryption.h"
#include "app/robot/robot_worker_api.h"
#include "app/robot/robot_step_and_file_storage.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"

enum { ABOUT_SIZE = 96 };

static const char *build_encryption_context(const char *content_type, int64_t task,
                                            char out[ABOUT_SIZE])
{
    (void)snprintf(out, ABOUT_SIZE, "robot.%s/%lld", content_type, (long long)task);
    return out;
}

enum gz_err robot_store_executed_steps(const struct robot_task_context *o,
                                       const struct robot_task *t, const json_t *steps)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    DEFER(buf_fini) struct buf       sealed = {0};
    char                             named[ABOUT_SIZE];
    if (json_array_size(steps) == 0) return GZ_OK;
    TRY(json_add_text(steps, &text));
    TRY(loan_text_encrypt(o->bank, o->db, t->matter_id,
                          bytes_str(build_encryption_context("steps", t->id, named)),
                          buf_bytes(&text), &sealed));
    return robot_trace_add_step(o->db, t->id, buf_bytes(&sealed));
}

struct step_decryption_context {
    const struct robot_task_context *o;
    const struct robot_task         *t;
    json_t                          *steps;
};

static enum gz_err decrypt_and_append_steps(void *ctx, struct bytes sealed)
{
    struct step_decryption_context  *x = ctx;
    DEFER(wiped_buf_fini) struct buf text = {0};
    char                             named[ABOUT_SIZE];
    TRY(loan_text_decrypt(x->o->bank, x->o->db, x->t->matter_id,
                          bytes_str(build_encryption_context("steps", x->t->id, named)), sealed,
                          &text));
    DEFER(json_unref) json_t *some = json_parse(buf_bytes(&text));
    if (some == NULL) return GZ_CORRUPT;
    return json_array_extend(x->steps, some) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err robot_load_executed_steps(const struct robot_task_context *o,
                                      const struct robot_task *t, json_t **steps)
{
    DEFER(json_unref) json_t      *all = json_array();
    struct step_decryption_context x = {o, t, all};
    TRY(robot_trace_visit_steps(o->db, t->id, decrypt_and_append_steps, &x));
    *steps = json_incref(all);
    return GZ_OK;
}

/* --- storing and decrypting screenshots and downloads ----------------------------------------- */

enum gz_err robot_file_store(const struct robot_task_context *o, const struct robot_task *t,
                             enum robot_file_kind kind, struct bytes name, struct bytes content,
                             struct time now, int64_t *number)
{
    DEFER(buf_fini) struct buf sealed_name = {0}, sealed = {0};
    char                       named[ABOUT_SIZE];
    const struct bytes         of = bytes_str(build_encryption_context("file", t->id, named));
    TRY(loan_text_encrypt(o->bank, o->db, t->matter_id, of, name, &sealed_name));
    TRY(loan_text_encrypt(o->bank, o->db, t->matter_id, of, content, &sealed));
    struct robot_task_file f = {.task_id = t->id,
                                .kind = kind,
                                .at_ms = time_to_ms(now),
                                .encrypted_name = buf_bytes(&sealed_name),
                                .encrypted_content = buf_bytes(&sealed)};
    TRY(robot_file_add(o->db, &f));
    *number = f.id;
    return GZ_OK;
}

struct file_decryption_context {
    const struct robot_task_context *o;
    struct buf                      *name, *content;
};

static enum gz_err decrypt_robot_file(void *ctx, const struct robot_task_file *f)
{
    const struct file_decryption_context    *x = ctx;
    DEFER(robot_task_fini) struct robot_task t = {0};
    char                                     named[ABOUT_SIZE];
    const struct bytes of = bytes_str(build_encryption_context("file", f->task_id, named));
    TRY(robot_task_get(x->o->db, f->task_id, &t));
    TRY(loan_text_decrypt(x->o->bank, x->o->db, t.matter_id, of, f->encrypted_name, x->name));
    return loan_text_decrypt(x->o->bank, x->o->db, t.matter_id, of, f->encrypted_content,
                             x->content);
}

enum gz_err robot_file_decrypt(const struct robot_task_context *o, int64_t id, struct buf *name,
                               struct buf *content)
{
    struct file_decryption_context x = {o, name, content};
    return robot_file_visit_by_id(o->db, id, decrypt_robot_file, &x);
}
