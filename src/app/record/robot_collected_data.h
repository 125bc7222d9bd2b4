/* The data that robots have collected about a loan, stored as JSON encrypted with the loan's key.
 * This format is all that the collecting code and the suit drafting code share:
 *
 *   {"round": 12, "at": "2026-12-21T21:40:05+08:00",
 *    "record": the evidence number of the case.collection record that holds this data,
 *    "runs": [{"task", "flow", "name", "system", "state", "why"}],
 *    "cards": [{"about", "of", "system", "page", "at", "picture",
 *               "values": {"电话": "15406027764"}}],
 *    "unknown": [{"label", "value", "system", "page", "at", "picture", "remedy"}],
 *    "files": [{"name", "sm3", "size",
 *               "known": the evidence number of the record that already had the file,
 *               "elsewhere": true if one other loan has the file and this loan does not}]}
 *
 * A card holds what one page of one system says about one subject, with the field names of
 * flows/words.yaml and normalised values. "about" is a type from COLLECTED_CARDS. "of" is the
 * identity number or credit code of the person or firm described, or "" if the page names none. A
 * card with "has_doubts" lacks a value whose two labels disagreed. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/db/db.h"
#include "store/robot/robot_collected_loan_data.h"

/* The types of item that robots collect (the elements of the JSON array "cards"). Each line is
 * X(enum constant, name in JSON). */
#define COLLECTED_CARDS(X)                                                                         \
    X(CARD_LOAN, "loan")           /* the loan and its borrower in a loan system */                \
    X(CARD_NOTE, "note")           /* a loan note (借据) */                                        \
    X(CARD_REPAYMENT, "repayment") /* a repayment or its reversal (冲正) */                        \
    X(CARD_GUARANTOR, "guarantor") /* a guarantor named in a loan system */                        \
    X(CARD_NOTICE, "notice")       /* a demand for payment (催收) */                               \
    X(CARD_CUSTOMER, "customer")   /* a person or firm in the customer system */                   \
    X(CARD_ADDRESS, "address")     /* one of the customer's addresses, with its date */            \
    X(CARD_IDENTITY, "identity")   /* a person's data, read by OCR from an identity card */        \
    X(CARD_LICENCE, "licence")     /* a firm's data, read by OCR from a business licence */        \
    X(CARD_GUARANTEE, "guarantee") /* the contract's clause about a guarantor */

enum collected_item_type {
#define COLLECTED_CARD_ENUM(name, word) name,
    COLLECTED_CARDS(COLLECTED_CARD_ENUM)
#undef COLLECTED_CARD_ENUM
        COLLECTED_CARDS_N
};
/* Returns the JSON name of a type of collected item, such as "loan". */
const char *collected_item_type_name(enum collected_item_type type);

/* Encrypts the data that robots collected about a loan into c->encrypted_results. c->matter_id must
 * be set. */
enum gz_err collected_data_encrypt(const struct bank *bank, struct db *db, const json_t *collected,
                                   struct loan_data_collected_by_robots *c);
/* Decrypts the data that robots collected about a loan from c->encrypted_results. *collected is a
 * new reference, or NULL if nothing was collected yet. */
enum gz_err collected_data_decrypt(const struct bank *bank, struct db *db,
                                   const struct loan_data_collected_by_robots *c,
                                   json_t                                    **collected);
/* Loads and decrypts the data that robots collected about a loan. *collected is a new reference, or
 * NULL if no robot was asked or nothing was collected yet. */
enum gz_err collected_data_load(const struct bank *bank, struct db *db, int64_t matter_id,
                                json_t **collected);

/* Returns a field's value, or "", from a collected item: the data that a robot read from one page
 * about one subject. */
const char   *collected_item_get_value(const json_t *item, const char *field_name);
bool          collected_item_has_type(const json_t *item, enum collected_item_type type);
/* Whether the page has the field, even if it is blank. */
bool          collected_item_has_value(const json_t *item, const char *field_name);
bool          collected_item_has_doubts(const json_t *item);
size_t        collected_count_items_of_type(const json_t *items, enum collected_item_type type);
/* Returns the first item of this type among those that robots collected, or NULL. */
const json_t *collected_first_item_of_type(const json_t *items, enum collected_item_type type);
/* These return the item about the loan in the bank's ledger, or NULL; and when it was read. */
const json_t *collected_ledger_loan(const json_t *collected);
struct bytes  collected_ledger_time(const json_t *collected);
