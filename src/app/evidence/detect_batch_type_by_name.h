/* Detects the type of a freely named batch file from earlier uploads. Once a user has chosen a
 * file's type, the file is submitted with that type as a prefix, such as "repayment_". Later files
 * whose names differ only in digits get the same type, until one of them turns out to be
 * unreadable. A file named X-待改.xlsx ("to be corrected") holds the corrected rows of the file
 * X. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/db/db.h"

/* Only this many of the most recently submitted batch files are searched for a similar name. */
enum { RECOGNISED_AMONG = 2000 };

/* Recognises the type of each batch file in `names`, an array of file names. *out has one object
 * for each: "name" is the name under which to submit the file, or null if the user must choose its
 * type; "mends", if present, is the ID of the earlier file whose rejected rows it corrects.
 * `folder_prefix` is the folder prefix of the earlier files that the user may correct
 * (batch_file_delivery_list). */
enum gz_err batch_types_detect_by_name(const struct bank *bank, struct db *db, const json_t *names,
                                       struct bytes folder_prefix, json_t **out);
