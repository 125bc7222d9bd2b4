#include "app/record/loan_text_encryption.h"

#include "app/record/matter_keys.h"
#include "store/evidence/matter.h"

/* Gets the key that encrypts texts about a loan. The loan's key for identity data is used if it
 * exists, because these texts can name people. */
static enum gz_err get_loan_encryption_key(const struct bank *bank, struct db *db,
                                           int64_t matter_id, struct matter_keys *keys,
                                           const struct vault_key **out)
{
    struct matter m;
    TRY(matter_get_id(db, matter_id, &m));
    TRY(matter_keys_get(bank, db, &m, keys));
    const enum vault_side side = keys->has_identity ? SIDE_IDENTITY : SIDE_BUSINESS;
    if (keys->state[side] != GZ_OK) return keys->state[side] == GZ_ERASED ? GZ_ERASED : GZ_CORRUPT;
    *out = &keys->key[side];
    return GZ_OK;
}

enum gz_err loan_text_encrypt(const struct bank *bank, struct db *db, int64_t matter_id,
                              struct bytes text_type, struct bytes text, struct buf *ciphertext)
{
    DEFER(matter_keys_fini) struct matter_keys keys = {0};
    const struct vault_key                    *key;
    TRY(get_loan_encryption_key(bank, db, matter_id, &keys, &key));
    return vault_seal(key, text_type, text, ciphertext);
}

enum gz_err loan_text_decrypt(const struct bank *bank, struct db *db, int64_t matter_id,
                              struct bytes text_type, struct bytes ciphertext, struct buf *text)
{
    DEFER(matter_keys_fini) struct matter_keys keys = {0};
    const struct vault_key                    *key;
    TRY(get_loan_encryption_key(bank, db, matter_id, &keys, &key));
    const enum gz_err e = vault_unseal(key, text_type, ciphertext, text);
    return e == GZ_MISMATCH ? GZ_CORRUPT : e;
}
