/* A file that only the holder of one SM2 key can open, such as a borrower's evidence that the bank
 * carries to the court:
 *
 *   guzheng/sealed/v1
 *   <the key's ID: 8 hexadecimal digits>
 *   <Base64 of the box: a fresh SM4 key, encrypted by SM2, as SM2Cipher in DER (GB/T 35276)>
 *   <SM4-GCM of the content, with its tag of 16 bytes>
 *
 * The nonce is 12 zero bytes, and the three lines with their line feeds are the additional data. */
#pragma once
#include "host/key_wrap.h"

/* Appends the content. GZ_MALFORMED: the file does not have this form; GZ_DENIED: it is for another
 * key; GZ_MISMATCH: it was altered. They are checked in this order. */
enum gz_err sealed_file_open(struct bytes file, const struct unwrap_key *key,
                             const uint8_t id[KEY_ID_SIZE], struct buf *plain);
/* The same checks, as far as they need no private key. */
enum gz_err sealed_file_check(struct bytes file, const uint8_t id[KEY_ID_SIZE]);
