/* Converts file names to UTF-8 text. The system treats a name as raw bytes, and ZIP files or
 * Windows shares may produce GBK names. JSON, logs and the web UI accept only UTF-8. */
#pragma once
#include "base/bytes.h"

enum { PATH_TEXT_NAME_SIZE = 4 * 255 + 1 }; /* Enough for any converted file name. */

/* Writes the path into out as UTF-8 and returns out. A path component that is not UTF-8 is decoded
 * as GBK, and if that fails too, its invalid bytes become \xNN. The result is truncated to fit. */
const char *path_text(const char *path, char *out, size_t size);
/* Converts a UTF-8 file name to the Chinese encoding GBK. Returns false if that fails, or if the
 * result is also valid UTF-8 and so could be another file's name. */
bool        path_text_to_gbk(const char *name, char *out, size_t size);
