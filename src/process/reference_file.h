/* The stored text of the reference data (litigation/reference_data.h) of a bank or platform. */
#pragma once
#include "host/config.h"
#include "host/worker.h"
#include "litigation/reference_data.h"

enum { REFERENCE_FILE_MAX = 256 * 1024 };

/* Without a stored file, *text stays empty and *out has no additions. */
enum gz_err reference_file_read(const struct config *c, struct buf *text,
                                struct reference_data *out, struct buf *why);
/* Stores the text, unless it is wrong or lacks a year or month that the stored one has. */
enum gz_err reference_file_replace(const struct config *c, struct bytes text, struct buf *why);
/* Puts the stored data in force now and whenever it changes, and keeps the alarm for holidays. */
enum gz_err reference_file_watch(struct config *c, struct worker **out);
