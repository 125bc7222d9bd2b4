/* Reads a scanned decision by OCR, where that is installed. One scan is read at a time, because the
 * engine needs several hundred megabytes. The last few texts are kept, since a form is checked
 * against the same paper many times. */
#pragma once
#include "base/buf.h"

/* Sets the folder of the models (recognition_open). Call it before any thread starts. `folder` is
 * borrowed for the life of the process. */
void        scanned_decision_set_models(const char *folder);
/* Appends the text, with a form feed after each page. It appends nothing if OCR is not installed or
 * cannot read the file. GZ_BUSY: try again. */
enum gz_err scanned_decision_read(struct bytes file, struct buf *text);
