#include "document/recognition/onnx_runtime.h"

#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/refusal.h"
#include "host/file.h"
#include "host/host.h"

enum {
    /* The oldest API version with all the functions below. Newer libraries support it too. */
    API_VERSION = 17,
    LOG_FATAL = 4,
    OPTIMIZE_ALL = 99,
    ARENA = 1,
    MEMORY_DEFAULT = 0,
    FLOATS = 1,
    LIBRARY_MAX = 256 * 1024 * 1024
};

/* The functions used from ONNX Runtime's API table. The table only grows at its end, so indexes are
 * stable. Most functions return a status, which is NULL on success.
 * X(number, name, returns, parameters) */
#define ONNX_FUNCTIONS(X)                                                                          \
    X(2, status_text, const char *, (const void *status))                                          \
    X(3, env_new, void *, (int level, const char *name, void **env))                               \
    X(6, disable_telemetry, void *, (const void *env))                                             \
    X(7, session_new, void *,                                                                      \
      (const void *env, const char *path, const void *options, void **session))                    \
    X(9, run, void *,                                                                              \
      (void *session, const void *options, const char *const *input_names,                         \
       const void *const *inputs, size_t inputs_n, const char *const *output_names,                \
       size_t outputs_n, void **outputs))                                                          \
    X(10, options_new, void *, (void **options))                                                   \
    X(17, no_memory_pattern, void *, (void *options))                                              \
    X(23, set_optimization, void *, (void *options, int level))                                    \
    X(24, set_threads, void *, (void *options, int n))                                             \
    X(36, input_name, void *, (const void *session, size_t i, void *allocator, char **name))       \
    X(37, output_name, void *, (const void *session, size_t i, void *allocator, char **name))      \
    X(49, tensor_new, void *,                                                                      \
      (const void *memory, void *data, size_t size, const int64_t *shape, size_t shape_n,          \
       int type, void **value))                                                                    \
    X(51, tensor_data, void *, (void *value, void **data))                                         \
    X(60, element_type, void *, (const void *info, int *type))                                     \
    X(61, dimensions_n, void *, (const void *info, size_t *n))                                     \
    X(62, dimensions, void *, (const void *info, int64_t *values, size_t n))                       \
    X(65, tensor_info, void *, (const void *value, void **info))                                   \
    X(69, memory_new, void *, (int allocator, int memory, void **info))                            \
    X(76, allocator_free, void *, (void *allocator, void *p))                                      \
    X(78, default_allocator, void *, (void **allocator))                                           \
    X(92, env_free, void, (void *env))                                                             \
    X(93, status_free, void, (void *status))                                                       \
    X(94, memory_free, void, (void *info))                                                         \
    X(95, session_free, void, (void *session))                                                     \
    X(96, value_free, void, (void *value))                                                         \
    X(99, info_free, void, (void *info))                                                           \
    X(100, options_free, void, (void *options))                                                    \
    X(111, metadata_new, void *, (const void *session, void **metadata))                           \
    X(116, metadata_text, void *,                                                                  \
      (const void *metadata, void *allocator, const char *key, char **value))                      \
    X(118, metadata_free, void, (void *metadata))                                                  \
    X(130, set_option, void *, (void *options, const char *key, const char *value))

struct onnx_functions {
#define ONNX_FIELD(number, name, returns, parameters) returns(*name) parameters;
    ONNX_FUNCTIONS(ONNX_FIELD)
#undef ONNX_FIELD
};
struct onnx_api_entry_points {
    void *const *(*table)(uint32_t version);
    const char *(*version)(void);
};

struct onnx_runtime {
    void                 *library, *env, *memory, *allocator;
    struct onnx_functions call;
};
struct onnx_model {
    struct onnx_runtime *o;
    void                *session;
    char                *input, *output;
};

/* Converts a runtime status to an error code, reports any failure, and frees the status. */
static enum gz_err onnx_status_to_error(const struct onnx_runtime *o, void *status, struct buf *why)
{
    if (status == NULL) return GZ_OK;
    const char *text = o->call.status_text(status);
    const bool  is_memory = strstr(text, "bad_alloc") != NULL || strstr(text, "allocate") != NULL;
    if (why == NULL) log_line(LOG_ERROR, "recognition", "run failed");
    else if (!is_memory) (void)buf_addf(why, "图像识别的运行库报错：%s", text);
    o->call.status_free(status);
    return is_memory ? GZ_MEMORY : GZ_IO;
}

static void onnx_copy_function_pointers(struct onnx_runtime *o, void *const *table)
{
#define ONNX_TAKE(number, name, returns, parameters)                                               \
    memcpy(&o->call.name, &table[number], sizeof table[number]);
    ONNX_FUNCTIONS(ONNX_TAKE)
#undef ONNX_TAKE
}

/* Creates a small tensor as a self-test. A library with a different function table fails here
 * instead of crashing later. */
static enum gz_err onnx_run_self_test(const struct onnx_runtime *o, struct buf *why)
{
    float         values[6] = {0};
    const int64_t shape[] = {2, 3};
    struct tensor t = {.library = NULL};
    void         *value = NULL, *info = NULL, *data = NULL;
    size_t        n = 0;
    int           type = 0;
    enum gz_err   e = onnx_status_to_error(
        o, o->call.tensor_new(o->memory, values, sizeof values, shape, 2, FLOATS, &value), why);
    if (e == GZ_OK) e = onnx_status_to_error(o, o->call.tensor_info(value, &info), why);
    if (e == GZ_OK) e = onnx_status_to_error(o, o->call.dimensions_n(info, &n), why);
    if (e == GZ_OK && n == 2)
        e = onnx_status_to_error(o, o->call.dimensions(info, t.shape, n), why);
    if (e == GZ_OK) e = onnx_status_to_error(o, o->call.element_type(info, &type), why);
    if (e == GZ_OK) e = onnx_status_to_error(o, o->call.tensor_data(value, &data), why);
    if (info != NULL) o->call.info_free(info);
    if (value != NULL) o->call.value_free(value);
    TRY(e);
    if (n == 2 && t.shape[0] == 2 && t.shape[1] == 3 && type == FLOATS && data == values)
        return GZ_OK;
    return refuse(why, GZ_MISMATCH, "图像识别的运行库与本程序不匹配");
}

/* Rejects an ONNX Runtime library that imports network functions. Newer releases send usage
 * statistics to their vendor, and code that reads customers' documents must have no network
 * access. */
static enum gz_err onnx_reject_library_that_uses_network(const char *path, struct buf *why)
{
    static const char *const   calls[] = {"getaddrinfo", "connect", "sendto"};
    DEFER(buf_fini) struct buf file = {0};
    TRY(file_read(path, LIBRARY_MAX, &file));
    for (size_t i = 0; i < COUNT_OF(calls); i++) {
        /* Search the library for the function's name with a NUL byte on each side, so that longer
         * symbol names do not match. */
        char name[16] = "";
        (void)snprintf(name + 1, sizeof name - 1, "%s", calls[i]);
        if (memmem(file.p, file.n, name, strlen(calls[i]) + 2) == NULL) continue;
        return refusef(why, GZ_DENIED,
                       "%s 能够连接网络，不得用于识别客户资料："
                       "请使用随本程序提供的版本",
                       path);
    }
    return GZ_OK;
}

static enum gz_err onnx_load(struct onnx_runtime *o, const char *path, struct buf *why)
{
    const struct onnx_api_entry_points *(*base)(void) = NULL;
    TRY(onnx_reject_library_that_uses_network(path, why));
    /* RTLD_NODELETE keeps the library loaded, because ONNX Runtime leaks memory each time it is
     * unloaded. */
    o->library = dlopen(path, RTLD_NOW | RTLD_LOCAL | RTLD_NODELETE);
    if (o->library == NULL) return refusef(why, GZ_IO, "图像识别的运行库无法打开：%s", dlerror());
    void *entry = dlsym(o->library, "OrtGetApiBase");
    memcpy(&base, &entry, sizeof entry);
    void *const *table = base == NULL ? NULL : base()->table(API_VERSION);
    if (table == NULL) return refusef(why, GZ_MISMATCH, "%s 不是图像识别用的运行库", path);
    onnx_copy_function_pointers(o, table);
    TRY(onnx_status_to_error(o, o->call.env_new(LOG_FATAL, "guzheng", &o->env), why));
    TRY(onnx_status_to_error(o, o->call.disable_telemetry(o->env), why));
    TRY(onnx_status_to_error(o, o->call.default_allocator(&o->allocator), why));
    TRY(onnx_status_to_error(o, o->call.memory_new(ARENA, MEMORY_DEFAULT, &o->memory), why));
    return onnx_run_self_test(o, why);
}

enum gz_err onnx_open(const char *library, struct onnx_runtime **out, struct buf *why)
{
    if (access(library, R_OK) != 0)
        return refusef(why, GZ_MISSING, "缺少图像识别的运行库 %s", library);
    DEFER(onnx_close) struct onnx_runtime *o = calloc(1, sizeof *o);
    if (o == NULL) return GZ_MEMORY;
    TRY(onnx_load(o, library, why));
    *out = o;
    o = NULL;
    return GZ_OK;
}

void onnx_close(struct onnx_runtime **o)
{
    struct onnx_runtime *x = *o;
    *o = NULL;
    if (x == NULL) return;
    if (x->memory != NULL) x->call.memory_free(x->memory);
    if (x->env != NULL) x->call.env_free(x->env);
    if (x->library != NULL) (void)dlclose(x->library);
    free(x);
}

static enum gz_err onnx_set_session_options(const struct onnx_runtime *o, void *options,
                                            struct buf *why)
{
    TRY(onnx_status_to_error(o, o->call.set_optimization(options, OPTIMIZE_ALL), why));
    /* Turn off the runtime's cache of memory plans. It keeps one plan per input size, and nearly
     * every text line has a different size. */
    TRY(onnx_status_to_error(o, o->call.no_memory_pattern(options), why));
    /* Each model run uses one thread, and pages are processed in parallel instead. Two threads per
     * page take a quarter more CPU time. */
    TRY(onnx_status_to_error(o, o->call.set_threads(options, 1), why));
    return onnx_status_to_error(
        o, o->call.set_option(options, "session.intra_op.allow_spinning", "0"), why);
}

enum gz_err onnx_model_open(struct onnx_runtime *o, const char *path, struct onnx_model **out,
                            struct buf *why)
{
    if (access(path, R_OK) != 0) return refusef(why, GZ_MISSING, "缺少图像识别的模型 %s", path);
    DEFER(onnx_model_close) struct onnx_model *m = calloc(1, sizeof *m);
    void                                      *options = NULL;
    if (m == NULL) return GZ_MEMORY;
    m->o = o;
    TRY(onnx_status_to_error(o, o->call.options_new(&options), why));
    enum gz_err e = onnx_set_session_options(o, options, why);
    if (e == GZ_OK)
        e = onnx_status_to_error(o, o->call.session_new(o->env, path, options, &m->session), why);
    o->call.options_free(options);
    TRY(e);
    TRY(onnx_status_to_error(o, o->call.input_name(m->session, 0, o->allocator, &m->input), why));
    TRY(onnx_status_to_error(o, o->call.output_name(m->session, 0, o->allocator, &m->output), why));
    *out = m;
    m = NULL;
    return GZ_OK;
}

static void onnx_free_text(const struct onnx_runtime *o, char *text)
{
    if (text != NULL)
        (void)onnx_status_to_error(o, o->call.allocator_free(o->allocator, text), NULL);
}

void onnx_model_close(struct onnx_model **m)
{
    struct onnx_model *x = *m;
    *m = NULL;
    if (x == NULL) return;
    onnx_free_text(x->o, x->input);
    onnx_free_text(x->o, x->output);
    if (x->session != NULL) x->o->call.session_free(x->session);
    free(x);
}

enum gz_err onnx_model_metadata_value(const struct onnx_model *m, const char *key, struct buf *out)
{
    const struct onnx_runtime *o = m->o;
    void                      *metadata = NULL;
    char                      *text = NULL;
    TRY(onnx_status_to_error(o, o->call.metadata_new(m->session, &metadata), NULL));
    enum gz_err e =
        onnx_status_to_error(o, o->call.metadata_text(metadata, o->allocator, key, &text), NULL);
    o->call.metadata_free(metadata);
    if (e == GZ_OK) e = text == NULL ? GZ_MISSING : buf_add_str(out, text);
    onnx_free_text(o, text);
    return e;
}

/* Fills in the shape, size and data pointer of an output tensor. The shape is padded to
 * TENSOR_DIMENSIONS. */
static enum gz_err tensor_read_shape(const struct onnx_runtime *o, struct tensor *t)
{
    void   *info = NULL, *data = NULL;
    int64_t shape[TENSOR_DIMENSIONS];
    size_t  n = 0;
    int     type = 0;
    TRY(onnx_status_to_error(o, o->call.tensor_info(t->value, &info), NULL));
    enum gz_err e = onnx_status_to_error(o, o->call.dimensions_n(info, &n), NULL);
    if (e == GZ_OK) e = onnx_status_to_error(o, o->call.element_type(info, &type), NULL);
    if (e == GZ_OK && (n > TENSOR_DIMENSIONS || type != FLOATS)) e = GZ_MISMATCH;
    if (e == GZ_OK) e = onnx_status_to_error(o, o->call.dimensions(info, shape, n), NULL);
    o->call.info_free(info);
    TRY(e);
    t->n = 1;
    for (size_t i = 0; i < TENSOR_DIMENSIONS; i++) {
        const size_t before = TENSOR_DIMENSIONS - n;
        t->shape[i] = i < before ? 1 : shape[i - before];
        t->n *= (size_t)t->shape[i];
    }
    TRY(onnx_status_to_error(o, o->call.tensor_data(t->value, &data), NULL));
    t->values = data;
    return GZ_OK;
}

enum gz_err onnx_model_run(const struct onnx_model *m, float *values,
                           const int64_t shape[TENSOR_DIMENSIONS], struct tensor *out)
{
    struct onnx_runtime *o = m->o;
    const size_t         n = (size_t)(shape[0] * shape[1] * shape[2] * shape[3]);
    void                *input = NULL;
    const char *const input_name = m->input, *const output_name = m->output;
    *out = (struct tensor){.library = o};
    TRY(onnx_status_to_error(o,
                             o->call.tensor_new(o->memory, values, n * sizeof *values, shape,
                                                TENSOR_DIMENSIONS, FLOATS, &input),
                             NULL));
    const void *const inputs[] = {input};
    const enum gz_err e = onnx_status_to_error(
        o, o->call.run(m->session, NULL, &input_name, inputs, 1, &output_name, 1, &out->value),
        NULL);
    o->call.value_free(input);
    TRY(e);
    return tensor_read_shape(o, out);
}

void tensor_fini(struct tensor *t)
{
    if (t->value != NULL) t->library->call.value_free(t->value);
    *t = (struct tensor){0};
}
