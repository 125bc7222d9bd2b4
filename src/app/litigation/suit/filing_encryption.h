/* Encrypts and decrypts a stored filing's structured data and its files, under the loan's key. */
#pragma once
#include "app/bank.h"
#include "store/litigation/filing.h"

/* Encrypts `plain`, the filing's structured data, and stores the ciphertext and the data's digest
 * in *f. The filing's reference and matter_id must already be set. */
enum gz_err filing_encrypt_data(const struct bank *bank, struct db *db, struct filing *f,
                                struct bytes plain);
/* Decrypts the filing's structured data and appends it to `plain`. GZ_CORRUPT: the data does not
 * match its digest. */
enum gz_err filing_decrypt_data(const struct bank *bank, struct db *db, const struct filing *f,
                                struct buf *plain);

/* Identifies one file to encrypt or decrypt, by its filing and its SM3 hash. The file may come from
 * the bank or from the court. */
struct filing_attachment {
    const struct filing *filing;
    struct hash          content_hash;
};
enum gz_err filing_attachment_encrypt(const struct bank *bank, struct db *db,
                                      struct filing_attachment file, struct bytes plain,
                                      struct buf *sealed);
enum gz_err filing_attachment_decrypt(const struct bank *bank, struct db *db,
                                      struct filing_attachment file, struct bytes sealed,
                                      struct buf *plain);
