#include "cli/litigation/write_suit_files.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/upload_size_limits.h"
#include "core/base64.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/parallel_work.h"

enum { CASE_PATH = 4096, CASE_FILE_MODE = 0600, CASE_FOLDER_MODE = 0700 };

static enum gz_err write_file(const char *folder, const char *name, struct bytes content)
{
    char        path[CASE_PATH];
    enum gz_err e = path_join(folder, name, path, sizeof path);
    if (e == GZ_OK) e = file_replace(path, content, CASE_FILE_MODE);
    if (e != GZ_OK) fprintf(stderr, "guzheng case: %s/%s：%s\n", folder, name, error_text(e));
    return e;
}

static enum gz_err write_json_file(const char *folder, const char *name, const json_t *value)
{
    char *text = json_dumps(value, JSON_INDENT(1));
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = write_file(folder, name, bytes_str(text));
    explicit_bzero(text, strlen(text));
    free(text);
    return e;
}

static enum gz_err write_document_pdf(const char *folder, const json_t *document)
{
    DEFER(buf_fini) struct buf pdf = {0};
    const char                *name = json_string_value(json_object_get(document, "name"));
    const char                *text = json_string_value(json_object_get(document, "pdf"));
    if (name == NULL || text == NULL || strchr(name, '/') != NULL) return GZ_MALFORMED;
    TRY(buf_reserve(&pdf, strlen(text)));
    TRY(base64_decode(BASE64_STD_PADDED, bytes_str(text), pdf.p, pdf.cap, &pdf.n));
    return write_file(folder, name, buf_bytes(&pdf));
}

enum gz_err suit_write_files(const json_t *response, const char *folder)
{
    const json_t     *papers = json_object_get(response, "papers");
    json_t           *suit = json_object_get(response, "suit");
    const enum gz_err e = folder_make(folder, CASE_FOLDER_MODE);
    if (e != GZ_OK) fprintf(stderr, "guzheng case: %s：%s\n", folder, error_text(e));
    TRY(e);
    JSON_EACH(paper, papers) TRY(write_document_pdf(folder, paper));
    /* A response may hold only documents from the court, without the suit's data. */
    if (suit == NULL) return GZ_OK;
    TRY(write_json_file(folder, "matter.json", suit));
    DEFER(json_unref) json_t *claim =
        json_pack("{s:O, s:O}", "input", json_object_get(suit, "claim"), "output",
                  json_object_get(suit, "result"));
    return claim == NULL ? GZ_OK : write_json_file(folder, "claim.json", claim);
}

struct suit_folder_writing_job {
    const json_t *suits;
    const char   *parent;
    enum gz_err   errors[SHOWN_TOGETHER_MAX];
};

static enum gz_err write_suit_to_subfolder(const json_t *suit, const char *parent)
{
    char              folder[CASE_PATH];
    const char       *name = json_member_str(suit, "reference");
    const bool        is_name = name[0] != 0 && name[0] != '.' && strchr(name, '/') == NULL;
    const enum gz_err e = is_name ? path_join(parent, name, folder, sizeof folder) : GZ_MALFORMED;
    if (e != GZ_OK) fprintf(stderr, "guzheng case: %s/%s：%s\n", parent, name, error_text(e));
    return e == GZ_OK ? suit_write_files(suit, folder) : e;
}

static void write_suit_folder(void *ctx, size_t, size_t job_index)
{
    struct suit_folder_writing_job *x = ctx;
    x->errors[job_index] = write_suit_to_subfolder(json_array_get(x->suits, job_index), x->parent);
}

/* Writes the suits' folders in parallel. More threads than cores help, because each file waits for
 * two disk syncs. */
enum gz_err suits_write_files_in_parallel(const json_t *suits, const char *parent)
{
    struct suit_folder_writing_job x = {.suits = suits, .parent = parent};
    const size_t                   n = json_array_size(suits);
    assert(n <= SHOWN_TOGETHER_MAX);
    parallel_work_run(&(struct parallel_work){n, &x, write_suit_folder, NULL},
                      PARALLEL_THREADS_MAX);
    for (size_t i = 0; i < n; i++) TRY(x.errors[i]);
    return GZ_OK;
}
