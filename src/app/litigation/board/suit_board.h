/* Suits and loans in default as staff see them in lists: held in memory, so that hundreds of people
 * may look at ten thousand rows. Before each answer it takes over what has changed in the database,
 * and only that. Acts and courts' answers are therefore there at once; what a record or a new draft
 * means is there once its overview has been made (suit_overview.h). */
#pragma once
#include "app/bank.h"
#include "app/litigation/board/days_board.h"
#include "app/litigation/board/kept_suit.h"
#include "base/time.h"
#include "compliance/permission.h"

struct suit_board;
/* bank: the caller's, with a pool. */
enum gz_err suit_board_new(const struct bank *bank, struct suit_board **out);
void        suit_board_free(struct suit_board **b); /* for DEFER: wipes */
/* How many loans are still to be looked at. From any thread. */
void        suit_board_set_left(struct suit_board *b, size_t left);
size_t      suit_board_left(const struct suit_board *b);
/* Takes over what has changed, so that whoever looks next need not. From any thread. */
enum gz_err suit_board_refresh(struct suit_board *b);

/* Takes over the facts for each suit's "progress". They come from the board of days, because a
 * stage also changes with the day. Call it before a list is written. From any thread. */
enum gz_err suit_board_take_stages(struct suit_board *b, struct days_board *days,
                                   struct date today);

/* Takes over what has changed, and tells how far the board has come. From any thread. */
struct board_version {
    uint64_t changes; /* grows whenever the board takes over anything about a loan or a suit */
    uint64_t stamp;   /* as in struct board_look */
};
enum gz_err suit_board_version(struct suit_board *b, struct board_version *out);

/* From any thread, each: he sees the loans that he reaches (loan_reach.h).
 *
 * Appends JSON: {"loans":[…], those first whose right ends first,"suits":[…], the newest first,
 * "total","counts":{"ready","attention","stop"} of the loans,"left"}. A row has the members of
 * overview_open; a suit's also "reference","state","label","drafted_by","progress". Each row
 * gets "owed" from `debts` (days_board_debts), which may be NULL. */
enum gz_err suit_board_list(struct suit_board *b, const struct permit *who, const json_t *debts,
                            struct buf *out);
/* Appends its loans as this struct, by their ids. */
struct unsued_loan {
    int64_t      id;
    struct money total;
    bool         is_ready, is_stopped;
    struct date  first_end; /* of its rights, however far; year 0: unknown */
};
enum gz_err suit_board_unsued(struct suit_board *b, const struct permit *who, struct buf *out);
/* A loan without a suit by its id: its row, and with it "on","findings" and "passed". A new
 * reference. GZ_MISSING: there is none, or not for him. */
enum gz_err suit_board_loan(struct suit_board *b, const struct permit *who, struct bytes id,
                            json_t **out);
/* Where the records of a suit's loan have changed, sets "borrower" as this list has him; and
 * what staff have entered of its end and fee (entered_end.h). */
void        suit_board_set_known(struct suit_board *b, int64_t suit_id, json_t *to);

/* For whoever has looked before, and wants to know what has changed since. */
struct board_look {
    /* The stamp of his last look: suits with a later one have changed. Set to 0, before any visit,
     * where that does not tell all: it is of another run, or a suit has left somebody's reach. */
    uint64_t since;
    uint64_t stamp; /* filled: that of this look */
};
/* Newest first. Others wait while visit runs. Of s only the reference may be used afterwards. */
typedef enum gz_err (*kept_suit_visitor)(void *ctx, const struct kept_suit *s);
enum gz_err suit_board_each(struct suit_board *b, const struct permit *who, struct board_look *look,
                            kept_suit_visitor visit, void *ctx);
