/* A suit as files: its papers as PDF, matter.json (the suit) and claim.json (question and answer of
 * the calculation). */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* answer: of the bank, with its papers. The folder is made where missing. What cannot be written is
 * said on standard error. */
enum gz_err case_files_write(const json_t *answer, const char *folder);
/* Likewise each of at most SHOWN_TOGETHER_MAX suits, in the folder parent/REFERENCE. */
enum gz_err case_files_write_each(const json_t *suits, const char *parent);
