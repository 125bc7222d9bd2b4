/* A file encrypted for the holder of one SM2 key, such as a borrower's evidence that the bank
 * passes on to the court. The format is:
 *
 *   guzheng/sealed/v1
 *   <the key's ID: 8 hexadecimal digits>
 *   <Base64 of the "box": a fresh SM4 key, encrypted with SM2, as a DER SM2Cipher (GB/T 35276)>
 *   <the content in SM4-GCM, with its 16-byte tag>
 *
 * The nonce is 12 zero bytes. The first three lines, with their line feeds, are the additional
 * authenticated data. */
#pragma once
#include "host/key_wrap.h"

/* Decrypts the file and appends its content to `plain`. The errors are checked in this order.
 * GZ_MALFORMED: the format is wrong. GZ_DENIED: the file is for another key. GZ_MISMATCH: the file
 * was altered. */
enum gz_err sm2_file_decrypt(struct bytes file, const struct unwrap_key *key,
                             const uint8_t key_id[KEY_ID_SIZE], struct buf *plain);
/* Checks the encrypted file's format and key ID, which needs no private key. */
enum gz_err sm2_file_check_header(struct bytes file, const uint8_t key_id[KEY_ID_SIZE]);
