/* Older releases could store one loan's records in several separate parts, called matters. This
 * module indexes those parts by contract number, and merges parts with the same number into one
 * loan. A destroyed part stays separate, because its number cannot be read. Callers must not be in
 * a transaction or hold the lock against encryption key changes.
 *
 * - The head is the matter whose suit is furthest along, or else the one with the contract. A
 *   duplicate unfiled suit is dropped, and two filed suits raise an alarm.
 * - Repeats, corrections and annotations go into their target's matter, and consents stay in their
 *   source's matter. Everything else goes into the head.
 * - An exhibit can cite about 80 records of other matters. */
#pragma once
#include "app/bank.h"

/* Indexes the next batch of loans from older releases by contract number, and merges loans with
 * equal numbers. *did_work is false if none was left. */
enum gz_err merge_next_loans_with_same_contract_no(const struct bank *bank, struct db *db,
                                                   bool *did_work);
/* Finishes merging the loans that older releases stored in several parts with the same contract
 * number. Call it before a loan is sued on or destroyed, so that no part is missed. It costs one
 * query if nothing is left to merge. */
enum gz_err join_matters_all(const struct bank *bank, struct db *db);
