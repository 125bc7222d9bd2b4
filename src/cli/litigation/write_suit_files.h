/* Writes a suit to a folder: its court documents as PDF, matter.json (the suit's data) and
 * claim.json (the input and output of the claim calculation). */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* Writes one suit's files from `response`, the bank's response that includes the documents. Creates
 * the folder if needed, and reports write errors on standard error. */
enum gz_err suit_write_files(const json_t *response, const char *folder);
/* Writes each suit's files to the folder parent/REFERENCE, named after the suit's reference. There
 * may be at most SHOWN_TOGETHER_MAX suits. */
enum gz_err suits_write_files_in_parallel(const json_t *suits, const char *parent);
