#include "cli/litigation/case_files.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "core/base64.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/json_ref.h"

enum { CASE_PATH = 4096, CASE_FILE_MODE = 0600, CASE_FOLDER_MODE = 0700 };

static enum gz_err write_file(const char *folder, const char *name, struct bytes content)
{
    char        path[CASE_PATH];
    enum gz_err e = path_join(folder, name, path, sizeof path);
    if (e == GZ_OK) e = file_replace(path, content, CASE_FILE_MODE);
    if (e != GZ_OK) fprintf(stderr, "guzheng case: %s/%s：%s\n", folder, name, error_text(e));
    return e;
}

static enum gz_err write_json(const char *folder, const char *name, const json_t *value)
{
    char *text = json_dumps(value, JSON_INDENT(1));
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = write_file(folder, name, bytes_str(text));
    explicit_bzero(text, strlen(text));
    free(text);
    return e;
}

static enum gz_err write_pdf(const char *folder, const json_t *paper)
{
    DEFER(buf_fini) struct buf pdf = {0};
    const char                *name = json_string_value(json_object_get(paper, "name"));
    const char                *text = json_string_value(json_object_get(paper, "pdf"));
    if (name == NULL || text == NULL || strchr(name, '/') != NULL) return GZ_MALFORMED;
    TRY(buf_reserve(&pdf, strlen(text)));
    TRY(base64_decode(BASE64_STD_PADDED, bytes_str(text), pdf.p, pdf.cap, &pdf.n));
    return write_file(folder, name, buf_bytes(&pdf));
}

enum gz_err case_files_write(const json_t *answer, const char *folder)
{
    const json_t     *papers = json_object_get(answer, "papers");
    json_t           *suit = json_object_get(answer, "suit");
    const enum gz_err e = folder_make(folder, CASE_FOLDER_MODE);
    if (e != GZ_OK) fprintf(stderr, "guzheng case: %s：%s\n", folder, error_text(e));
    TRY(e);
    for (size_t i = 0; i < json_array_size(papers); i++)
        TRY(write_pdf(folder, json_array_get(papers, i)));
    if (suit == NULL) return GZ_OK; /* papers of the court alone */
    TRY(write_json(folder, "matter.json", suit));
    DEFER(json_unref)
    json_t *claim = json_pack("{s:O, s:O}", "input", json_object_get(suit, "claim"), "output",
                              json_object_get(suit, "result"));
    return claim == NULL ? GZ_OK : write_json(folder, "claim.json", claim);
}
