/* Text detection. A model gives each pixel's probability of being in a text line, and this module
 * turns that map into boxes. The model is PP-OCR's detector (Liao et al., Real-time Scene Text
 * Detection with Differentiable Binarization). */
#pragma once
#include "document/recognition/onnx_runtime.h"
#include "document/recognition/page_picture.h"

enum { TEXT_BOXES_MAX = 3000 };

struct text_boxes {
    /* Each box is a text line or part of one. Its direction points right, within 45 degrees. */
    struct slanted_box *list;
    size_t              n;
};
void        text_boxes_fini(struct text_boxes *b); /* Frees the list. Use with DEFER. */
/* Loads the detection model. Returns GZ_MISMATCH, with a message in *why, for another type of
 * model. */
enum gz_err text_detection_open_model(struct onnx_runtime *o, const char *path,
                                      struct onnx_model **out, struct buf *why);
enum gz_err detect_text_boxes(const struct onnx_model *m, const struct picture *p,
                              struct text_boxes *out);
