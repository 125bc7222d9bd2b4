/* Runs ONNX models with the ONNX Runtime library. No package provides its C header, so
 * onnx_runtime.c declares the functions that it uses. Several threads may run one model at once. */
#pragma once
#include "base/buf.h"

enum { TENSOR_DIMENSIONS = 4 };

struct onnx_runtime;
struct onnx_model;
/* A model's output. Release it with tensor_fini. */
struct tensor {
    const float         *values;
    size_t               n;
    /* The tensor's dimensions, padded with leading 1s if it has fewer. */
    int64_t              shape[TENSOR_DIMENSIONS];
    struct onnx_runtime *library;
    void                *value;
};

/* Loads the runtime library. Returns GZ_MISSING if the file is absent, or GZ_MISMATCH if its
 * interface is incompatible. *why receives a message for the user. */
enum gz_err onnx_open(const char *library, struct onnx_runtime **out, struct buf *why);
void onnx_close(struct onnx_runtime **o); /* Frees the runtime. Close all its models first. */
/* Loads a model with one input and one output. Each run uses a single thread. */
enum gz_err onnx_model_open(struct onnx_runtime *o, const char *path, struct onnx_model **out,
                            struct buf *why);
void        onnx_model_close(struct onnx_model **m);
/* Appends the model's metadata value for `key`. Returns GZ_MISSING if there is none. */
enum gz_err onnx_model_metadata_value(const struct onnx_model *m, const char *key, struct buf *out);
/* Runs the model. The length of `values` is the product of `shape`. */
enum gz_err onnx_model_run(const struct onnx_model *m, float *values,
                           const int64_t shape[TENSOR_DIMENSIONS], struct tensor *out);
void        tensor_fini(struct tensor *t); /* Frees the tensor's data. Use with DEFER. */
