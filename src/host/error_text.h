/* What an error means for whoever sits at the keyboard, in Chinese. The codes' own sentences
 * (include/guzheng/err.h) are for logs and programs. */
#pragma once
#include <stdint.h>

#include "base/err.h"

enum { SIZE_TEXT_SIZE = 32, ERROR_TEXT_SIZE = 160 };

/* A static sentence without a full stop at its end. */
const char *error_text(enum gz_err e);
/* A limit in the largest unit that says it exactly: "10 MiB", "1000 字节". Returns out. */
const char *size_text(uint64_t bytes, char out[SIZE_TEXT_SIZE]);
/* As error_text, of file_read with this max, which GZ_LIMIT names. Static, or in out. */
const char *error_text_of_file(enum gz_err e, uint64_t max, char out[ERROR_TEXT_SIZE]);
/* The code that a bank or a court answered with, from the status of its answer; GZ_IO where none
 * fits. */
enum gz_err error_of_status(int status);
