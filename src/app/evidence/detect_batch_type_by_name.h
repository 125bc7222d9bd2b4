/* Guesses the type of an uploaded batch file from its name, by comparing it with earlier uploads.
 * If a user once chose "repayment" for a file, later files whose names differ only in digits get
 * that type too. This stops once such a file turns out to be unreadable.
 * A file named X-待改.xlsx ("to be corrected") holds the corrected rows of the file X. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/db/db.h"

/* Only this many of the most recently submitted batch files are searched for a similar name. */
enum { RECOGNISED_AMONG = 2000 };

/* Guesses the type of each batch file from its name. *out has one object per file. Its "name" is
 * the name to submit the file under, or null if the user must choose the type. If the file corrects
 * an earlier upload in a folder that starts with `folder_prefix`, "mends" is that upload's ID. */
enum gz_err batch_types_detect_by_name(const struct bank *bank, struct db *db, const json_t *names,
                                       struct bytes folder_prefix, json_t **out);
