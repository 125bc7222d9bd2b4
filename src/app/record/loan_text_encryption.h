/* Encrypts texts about a loan with the loan's key, so that they become unreadable when the loan is
 * destroyed. */
#pragma once
#include "app/bank.h"
#include "store/db/db.h"

/* Encrypts `text` and appends it to `ciphertext`. text_type is authenticated, so that one type of
 * text cannot be swapped for another. GZ_ERASED: the loan was destroyed. */
enum gz_err loan_text_encrypt(const struct bank *bank, struct db *db, int64_t matter_id,
                              struct bytes text_type, struct bytes text, struct buf *ciphertext);
/* Decrypts a text that loan_text_encrypt encrypted. GZ_CORRUPT: authentication failed. */
enum gz_err loan_text_decrypt(const struct bank *bank, struct db *db, int64_t matter_id,
                              struct bytes text_type, struct bytes ciphertext, struct buf *text);
