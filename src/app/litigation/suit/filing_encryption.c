#include "app/litigation/suit/filing_encryption.h"

#include <stdio.h>

#include "app/record/loan_text_encryption.h"
#include "base/text.h"

enum { ABOUT_MAX = 160 };

/* Returns the label that is authenticated with a filing's encrypted data. The label names the
 * filing and the data's digest, so that no ciphertext can be swapped for another. */
static struct bytes encryption_aad_of_filing_data(const struct filing *f, char buffer[ABOUT_MAX])
{
    char hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(f->line.b), hex);
    (void)snprintf(buffer, ABOUT_MAX, "filing %s %s", f->reference, hex);
    return bytes_str(buffer);
}

enum gz_err filing_encrypt_data(const struct bank *bank, struct db *db, struct filing *f,
                                struct bytes plain)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    char                                   about[ABOUT_MAX];
    f->line = hash_of(SUITE_GM, plain);
    f->sealed.n = 0;
    return loan_text_encrypt(bank, db, f->matter_id, encryption_aad_of_filing_data(f, about), plain,
                             &f->sealed);
}

enum gz_err filing_decrypt_data(const struct bank *bank, struct db *db, const struct filing *f,
                                struct buf *plain)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    char                                   about[ABOUT_MAX];
    const size_t                           before = plain->n;
    TRY(loan_text_decrypt(bank, db, f->matter_id, encryption_aad_of_filing_data(f, about),
                          buf_bytes(&f->sealed), plain));
    const struct bytes decrypted = bytes_slice(buf_bytes(plain), before, plain->n);
    return hash_eq(hash_of(SUITE_GM, decrypted), f->line) ? GZ_OK : GZ_CORRUPT;
}

static struct bytes encryption_aad_of_filing_file(struct filing_attachment file,
                                                  char                     buffer[ABOUT_MAX])
{
    char hex[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(file.content_hash.b), hex);
    (void)snprintf(buffer, ABOUT_MAX, "filing file %s %s", file.filing->reference, hex);
    return bytes_str(buffer);
}

enum gz_err filing_attachment_encrypt(const struct bank *bank, struct db *db,
                                      struct filing_attachment file, struct bytes plain,
                                      struct buf *sealed)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    char                                   about[ABOUT_MAX];
    return loan_text_encrypt(bank, db, file.filing->matter_id,
                             encryption_aad_of_filing_file(file, about), plain, sealed);
}

enum gz_err filing_attachment_decrypt(const struct bank *bank, struct db *db,
                                      struct filing_attachment file, struct bytes sealed,
                                      struct buf *plain)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    char                                   about[ABOUT_MAX];
    const size_t                           before = plain->n;
    TRY(loan_text_decrypt(bank, db, file.filing->matter_id,
                          encryption_aad_of_filing_file(file, about), sealed, plain));
    const struct bytes decrypted = bytes_slice(buf_bytes(plain), before, plain->n);
    return hash_eq(hash_of(SUITE_GM, decrypted), file.content_hash) ? GZ_OK : GZ_CORRUPT;
}
