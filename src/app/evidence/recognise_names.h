/* What files are that staff have named as they like, by the files that were handed in before.
 *
 * 12月还款明细.txt is handed in as repayment_12月还款明细.txt once somebody has said what it is.
 * That is remembered for every name that differs in its digits alone, until such a file cannot be
 * read. X-待改.xlsx has the mended rows of X. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/db/db.h"

enum { RECOGNISED_AMONG = 2000 }; /* the newest files */

/* names: a list of texts. *out: for each {"name": under which it is handed in, null: ask what it
 * is; "mends": the file whose rows it has, where it has}. visible: how the folders of those files
 * begin that he may mend (delivery_list). */
enum gz_err names_recognise(const struct bank *bank, struct db *db, const json_t *names,
                            struct bytes visible, json_t **out);
