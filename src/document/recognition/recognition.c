#include "document/recognition/recognition.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/beijing.h"
#include "base/refusal.h"
#include "document/recognition/field_extraction.h"
#include "document/recognition/multi_page_ocr.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/memory.h"

enum { FILE_PATH_SIZE = PATH_MAX + 64, ORIGIN_MAX = 65536 };

struct recognition_engine {
    struct onnx_runtime *library;
    struct ocr_models    reader;
    struct ocr_rules    *rules;
    unsigned             threads;
};

/* Finds the folder of the OCR models relative to the executable. If no candidate folder exists,
 * writes the first candidate to `out`, so that an error message can name it. */
static void find_model_folder(char out[PATH_MAX])
{
    static const char *const places[] = {"recognition", "../share/guzheng/recognition"};
    char                     program[PATH_MAX - 64];
    const ssize_t            n = readlink("/proc/self/exe", program, sizeof program - 1);
    program[n < 0 ? 0 : n] = 0;
    char *slash = strrchr(program, '/');
    if (slash != NULL) *slash = 0;
    for (size_t i = 0; i < COUNT_OF(places); i++) {
        const int length = snprintf(out, PATH_MAX, "%s/%s", program, places[i]);
        if (length < PATH_MAX && access(out, X_OK) == 0) return;
    }
    (void)snprintf(out, PATH_MAX, "%s/%s", program, places[0]);
}

/* Finds the ONNX Runtime library in `folder`, or else in the default OCR folder, where packages
 * always install the library. */
static void find_onnx_library(const char *folder, char out[FILE_PATH_SIZE])
{
    char own[PATH_MAX];
    (void)snprintf(out, FILE_PATH_SIZE, "%s/libonnxruntime.so", folder);
    if (access(out, F_OK) == 0) return;
    find_model_folder(own);
    (void)snprintf(out, FILE_PATH_SIZE, "%s/libonnxruntime.so", own);
}

/* Where their publisher cannot be reached, tools/install-recognition.sh takes a third party's copy
 * of the models, and marks it in MODELS.txt. Only the tests and the demonstration may use it. */
static bool has_forbidden_test_models(const char *folder)
{
    static const char mark[] = "a copy in a package of PyPI, for tests";
    const char       *allowed = getenv("GUZHENG_ALLOW_TEST_MODELS");
    if (allowed != NULL && strcmp(allowed, "1") == 0) return false;
    DEFER(buf_fini) struct buf origin = {0};
    char                       path[FILE_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/MODELS.txt", folder);
    return file_read(path, ORIGIN_MAX, &origin) == GZ_OK && origin.n > 0 &&
           memmem(origin.p, origin.n, mark, sizeof mark - 1) != NULL;
}

enum gz_err recognition_check_installed(const char *folder, struct buf *why)
{
    static const char *const models[] = {"find-text.onnx", "read-text.onnx"};
    char                     found[PATH_MAX] = "", path[FILE_PATH_SIZE];
    if (*folder == 0) find_model_folder(found);
    const char *place = *folder == 0 ? found : folder;
    for (size_t i = 0; i < COUNT_OF(models); i++) {
        (void)snprintf(path, sizeof path, "%s/%s", place, models[i]);
        if (access(path, R_OK) == 0) continue;
        return refusef(why, GZ_MISSING,
                       "缺少图像识别的模型 %s，扫描件无法识别：请按 docs/ops/install.md（影像识别）"
                       "将模型放入一个目录，并在配置项 recognition 中填写该目录",
                       path);
    }
    if (has_forbidden_test_models(place))
        return refusef(
            why, GZ_MISSING,
            "%s 中的图像识别模型仅供测试，扫描件无法识别：请按 docs/ops/install.md"
            "（影像识别）将发布方的模型放入另一个目录，并在配置项 recognition 中填写该目录",
            place);
    find_onnx_library(place, path);
    if (access(path, R_OK) == 0) return GZ_OK;
    return refusef(
        why, GZ_MISSING,
        "缺少图像识别的运行库 %s，扫描件无法识别：请按 docs/ops/install.md（影像识别）安装", path);
}

static enum gz_err load_ocr_library_and_models(struct recognition_engine *r, const char *folder,
                                               struct buf *why)
{
    char path[FILE_PATH_SIZE];
    find_onnx_library(folder, path);
    TRY(onnx_open(path, &r->library, why));
    (void)snprintf(path, sizeof path, "%s/find-text.onnx", folder);
    TRY(text_detection_open_model(r->library, path, &r->reader.detector, why));
    (void)snprintf(path, sizeof path, "%s/skim-text.onnx", folder);
    if (access(path, F_OK) == 0)
        TRY(text_line_ocr_model_open(r->library, path, &r->reader.fast_reader, why));
    (void)snprintf(path, sizeof path, "%s/read-text.onnx", folder);
    return text_line_ocr_model_open(r->library, path, &r->reader.accurate_reader, why);
}

enum gz_err recognition_open(const char *folder, unsigned threads, struct recognition_engine **out,
                             struct buf *why)
{
    DEFER(recognition_close) struct recognition_engine *r = calloc(1, sizeof *r);
    char                                                found[PATH_MAX] = "";
    if (r == NULL) return GZ_MEMORY;
    if (*folder == 0) find_model_folder(found);
    r->threads = threads;
    TRY(ocr_rules_new((struct bytes){0}, &r->rules, why));
    TRY(recognition_check_installed(folder, why));
    TRY(load_ocr_library_and_models(r, *folder == 0 ? found : folder, why));
    *out = r;
    r = NULL;
    return GZ_OK;
}

void recognition_close(struct recognition_engine **r)
{
    struct recognition_engine *x = *r;
    *r = NULL;
    if (x == NULL) return;
    onnx_model_close(&x->reader.detector);
    text_line_ocr_model_close(&x->reader.fast_reader);
    text_line_ocr_model_close(&x->reader.accurate_reader);
    onnx_close(&x->library);
    ocr_rules_free(&x->rules);
    free(x);
    /* Without this call, the process would keep several hundred megabytes of freed memory. */
    memory_give_back();
}

enum gz_err recognition_set_rules(struct recognition_engine *r, struct bytes yaml, struct buf *why)
{
    struct ocr_rules *rules = NULL;
    TRY(ocr_rules_new(yaml, &rules, why));
    ocr_rules_free(&r->rules);
    r->rules = rules;
    return GZ_OK;
}

const struct ocr_models *recognition_get_ocr_models(const struct recognition_engine *r)
{
    return &r->reader;
}

static struct date today_in_china(void)
{
    return date_in_beijing(clock_now());
}

static enum gz_err run_ocr_on_file(struct recognition_engine *r, struct bytes file,
                                   struct ocr_scanned_file *p, struct buf *why)
{
    if (file.n <= RECOGNITION_FILE_MAX)
        return scanned_pages_run_ocr(&r->reader, file, r->threads, p, why);
    return refuse(why, GZ_LIMIT, RECOGNITION_TOO_LARGE);
}

static enum gz_err extract_fields_rereading_their_lines(struct recognition_engine *r,
                                                        struct ocr_scanned_file   *p,
                                                        enum ocr_document_type kind, json_t **out)
{
    DEFER(json_unref) json_t *found = NULL;
    for (size_t n = 1; n > 0;) {
        /* Extract the fields, then reread their lines with the accurate OCR model. Repeat until no
         * line is left to reread, because the better text can move a field's value to another
         * line. */
        json_decref(found);
        found = NULL;
        TRY(extract_scanned_fields(p, r->rules, kind, today_in_china(), &found));
        TRY(reread_lines_used_by_fields(&r->reader, r->threads, p, &n));
    }
    *out = found;
    found = NULL;
    return GZ_OK;
}

enum gz_err recognition_extract_file_fields(struct recognition_engine *r, struct bytes file,
                                            enum ocr_document_type kind, json_t **out,
                                            struct buf *why)
{
    DEFER(scanned_pages_fini) struct ocr_scanned_file p = {0};
    TRY(run_ocr_on_file(r, file, &p, why));
    return extract_fields_rereading_their_lines(r, &p, kind, out);
}

enum gz_err extract_fields_by_own_and_contract_rules(struct recognition_engine *r,
                                                     struct bytes file, json_t **as_detected_type,
                                                     json_t **as_contract, struct buf *why)
{
    DEFER(scanned_pages_fini) struct ocr_scanned_file p = {0};
    DEFER(json_unref) json_t                         *first = NULL;
    TRY(run_ocr_on_file(r, file, &p, why));
    TRY(extract_fields_rereading_their_lines(r, &p, RECOGNITION_UNKNOWN, &first));
    TRY(extract_fields_rereading_their_lines(r, &p, RECOGNITION_CONTRACT, as_contract));
    *as_detected_type = json_incref(first);
    return GZ_OK;
}

enum gz_err recognition_render_page_jpeg(struct bytes file, unsigned page, unsigned rotation,
                                         struct buf *jpeg)
{
    struct image_header                h;
    DEFER(picture_fini) struct picture p = {0};
    if (page == 0 || page > IMAGE_PAGES_MAX || rotation % 90 != 0) return GZ_MISSING;
    TRY(image_header_read(file, &h));
    TRY(render_scanned_page(file, &h, page - 1, &p));
    TRY(picture_rotate(&p, rotation / 90));
    return picture_encode_jpeg(&p, jpeg);
}
