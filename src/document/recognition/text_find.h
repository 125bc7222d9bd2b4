/* Where text stands on a page: a network says of each place how likely it lies on a line of text
 * (PP-OCR's detection, Liao et al., Real-time Scene Text Detection with Differentiable
 * Binarization); here that becomes boxes. */
#pragma once
#include "document/recognition/onnx.h"
#include "document/recognition/picture.h"

enum { TEXT_BOXES_MAX = 3000 };

struct text_boxes {
    struct slanted_box *list; /* a line of text each, or a piece of one; ux > 0 and |uy| <= ux */
    size_t              n;
};
void        text_boxes_fini(struct text_boxes *b); /* for DEFER */
/* GZ_MISMATCH: the model has another purpose; *why says it for people. */
enum gz_err text_finder_open(struct onnx *o, const char *path, struct onnx_model **out,
                             struct buf *why);
enum gz_err text_find(const struct onnx_model *m, const struct picture *p, struct text_boxes *out);
