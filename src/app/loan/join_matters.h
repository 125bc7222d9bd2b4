/* A matter is a group of one loan's records. This module indexes the matters of earlier releases by
 * contract number, and joins matters with the same number into one loan. A destroyed matter stays
 * separate, because its number cannot be read. Callers must not be in a transaction or hold the
 * lock against encryption key changes. */
#pragma once
#include "app/bank.h"

/* Indexes the next batch of matters (groups of one loan's records) by contract number, and merges
 * those with equal numbers. *did_work is false if none was left. */
enum gz_err merge_next_batch_of_split_loans(const struct bank *bank, struct db *db, bool *did_work);
/* Indexes and merges all remaining matters (groups of one loan's records). Call it before a loan is
 * sued on or destroyed, since part of the loan may be among them. It costs one query if none
 * remain. */
enum gz_err join_matters_all(const struct bank *bank, struct db *db);
