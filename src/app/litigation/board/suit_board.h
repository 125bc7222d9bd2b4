/* The list of suits and of loans in default, as staff see it: held in memory, so that hundreds of
 * people may open ten thousand rows. The database has what is shown, sealed; whatever was made anew
 * there is taken over before each answer. */
#pragma once
#include "app/bank.h"
#include "base/time.h"
#include "compliance/permission.h"
#include "litigation/day_task.h"
#include <jansson.h>

struct suit_board;
/* bank: the caller's, with a pool. */
enum gz_err suit_board_new(const struct bank *bank, struct suit_board **out);
void        suit_board_free(struct suit_board **b); /* for DEFER: wipes */
/* How many loans have not been screened today. From any thread. */
void        suit_board_set_left(struct suit_board *b, size_t left);

/* From any thread, each: he sees the loans that he reaches (loan_reach.h).
 *
 * Appends JSON: {"loans":[…], those first whose right ends first,"suits":[…], the newest first,
 * "total","counts":{"ready","attention","stop"} of the loans,"left"}. A row has the members of
 * overview_open; a suit's also "reference","state","label","drafted_by". */
enum gz_err suit_board_list(struct suit_board *b, const struct permit *who, struct buf *out);
/* What of it he could sue for today. */
enum gz_err suit_board_ready(struct suit_board *b, const struct permit *who, struct day_loans *out);
/* A loan without a suit by its id: its row, and with it "on","findings" and "passed". A new
 * reference. GZ_MISSING: there is none, or not for him. */
enum gz_err suit_board_loan(struct suit_board *b, const struct permit *who, struct bytes id,
                            json_t **out);
/* Where the records of a suit's loan have changed, sets "borrower" as this list has him. */
void suit_board_name_borrower(struct suit_board *b, int64_t suit_id, int64_t matter_id, json_t *to);
