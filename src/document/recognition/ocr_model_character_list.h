/* Loads the list of characters that an OCR model can recognise, in the order of the model's
 * outputs. */
#pragma once
#include "document/recognition/onnx_runtime.h"

/* Appends the characters that an OCR model can recognise, one per line. They come from the model's
 * metadata, or else from a file of the same name ending in .txt (a plain list) or .yml (the model
 * publisher's settings). Returns GZ_MISMATCH with a message in *why if there is no list. */
enum gz_err read_character_list_of_ocr_model(const struct onnx_model *m, const char *model_path,
                                             struct buf *out, struct buf *why);
/* Extracts an OCR model's character list from the model publisher's YAML settings. Returns
 * GZ_MISSING if the list is absent, or GZ_MALFORMED if it is invalid. */
enum gz_err parse_character_list_from_yaml(struct bytes settings, struct buf *out);
