/* Lets an officer write, print, rewrite or discard letters to debtors. A letter never changes, so
 * the printed text is the text that will be recorded, and a new text gets a new number. On refusal,
 * *why has a message. */
#pragma once
#include "app/litigation/notice/stored_debtor_letters.h"
#include "litigation/debtor_notice_letter.h"

enum {
    LETTER_LOANS_MAX = 50,    /* the most loans per call of debtor_letters_draft */
    LETTERS_PRINT_MAX = 200,  /* the most letters in one PDF */
    LETTER_ADDRESS_MAX = 120, /* the longest address, in characters */
    LETTER_REASON_MAX = 200,
};

struct debtor_letters_request {
    const json_t           *loans; /* a JSON array of the loans' public IDs */
    enum debtor_letter_kind kind;
    /* One addressee, by identity number, credit code or name. With "", every party who gets this
     * kind of letter is written to. */
    const char             *addressee;
    /* The staff's reason for sending letters although a repayment plan is running or fulfilled; may
     * be NULL or "". */
    const char             *reason;
};
/* Drafts one letter per debtor, unless a letter of this kind to that debtor is still unsent or in
 * transit.
 * *out: {"letters":[{"number","loan","to","is_new"}],
 * "skipped":[{"loan","borrower","why","needs_reason"?}]}. */
enum gz_err debtor_letters_draft(const struct debtor_letter_action_context *d,
                                 const struct debtor_letters_request *request, json_t **out,
                                 struct buf *why);

/* Appends one PDF with each letter and its delivery receipt (送达回执), in the order of `numbers`.
 * GZ_CONFLICT: an unsent letter's amounts are outdated (debtor_letter_delivery_state.h). */
enum gz_err debtor_letters_print(const struct debtor_letter_action_context *d,
                                 const json_t *numbers, struct buf *out, struct buf *why);

/* Writes the letter again with today's amounts, and returns the new one in *out. A NULL `address`
 * keeps the old address. The old letter is dropped unless it is in transit. GZ_CONFLICT: the old
 * letter was delivered, a new one already exists, or the loan needs none. */
enum gz_err debtor_letter_redraft(const struct debtor_letter_action_context *d, struct bytes number,
                                  const char *address, json_t **out, struct buf *why);
/* Discards a letter that will not be sent. GZ_CONFLICT: it is in transit or was delivered. */
enum gz_err debtor_letter_discard(const struct debtor_letter_action_context *d, struct bytes number,
                                  struct buf *why);
