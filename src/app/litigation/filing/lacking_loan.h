/* A settled loan often just leaves the bank's monthly sheet. This is the one rule for which listed
 * loans a file lacks.
 *
 * The balances of one day, and later ones, count as one file, however many uploads brought them. It
 * is a *full* file if it has at least half of the loans that the sub-branch's earlier sheets of its
 * kind have listed. Loans that an earlier full file lacked are not expected again. A listed loan is
 * lacking while it, or a note that it still owes on, has no balance from the week before the last
 * full file or later.
 *
 * The answer is right as soon as a sheet is written, and waits neither for the courts' cosignatures
 * nor for the screening job. Between a sheet's approval and that moment, it is unknown. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "base/date.h"
#include "store/people/sheet_presence.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"

#define LACKING_LOAN_ANSWERED "suit_still_owed" /* the action in the audit log */

/* Splits off the first rows that are of one sub-branch and kind of sheet. False: none is left. */
bool lacking_loan_take_peers(struct sheet_presences *rest, struct sheet_presences *peers);
/* Sets each row's file_day to the day of its last full file, or to 0. Peers must be side by side.
 */
void lacking_loan_find_files(struct sheet_presences rows);
/* Whether a balance of that day is too old to belong to the row's file. */
bool lacking_loan_is_before_file(const struct sheet_presence *p, int32_t day);
/* Whether the row's file lacks the loan, and nobody has said since that it is still owed. */
bool lacking_loan_needs_check(const struct sheet_presence *p);

/* Sets *import_id to an approved import that may prove to lack the suit's loan, or to 0. Ask this
 * before the next function, so that an import which ends in between is not missed. */
enum gz_err lacking_loan_find_unwritten_sheet(struct db *db, const struct suit *s,
                                              int64_t *import_id);
/* Reads the row of a suit's loan if the loan needs that check, and else gives {0}. */
enum gz_err lacking_loan_of_suit(const struct litigation_context *l, const struct suit *s,
                                 struct sheet_presence *out);
/* Stores that the loan is still owed. That holds until it gets another balance. Call it outside a
 * transaction. GZ_CONFLICT, with *why: nothing is asked. */
enum gz_err lacking_loan_confirm_owed(const struct litigation_context *l, const struct account *by,
                                      const struct suit *s, struct buf *why);
