#include "app/operation/encrypt_backup_journal_position.h"

#include "vault/vault_peek.h"

#define PURPOSE "journal"

enum { PLACE_SIZE = 2 * sizeof(uint64_t) };

static struct bytes encode_file_number_and_length(const struct incremental_backup_position *p,
                                                  uint8_t wire[PLACE_SIZE])
{
    write_be64(wire, p->file.number);
    write_be64(wire + sizeof(uint64_t), p->synced_bytes);
    return (struct bytes){wire, PLACE_SIZE};
}

static void xor_file_id_with_mask(const uint8_t                       mask[HASH_SIZE],
                                  struct incremental_backup_position *p)
{
    for (size_t i = 0; i < JOURNAL_ID_SIZE; i++) p->file.secret_id[i] ^= mask[i];
}

void backup_journal_position_encrypt(const struct vault *v, struct incremental_backup_position *p)
{
    uint8_t wire[PLACE_SIZE], mask[HASH_SIZE];
    vault_keyed_hash(v, PURPOSE, encode_file_number_and_length(p, wire), mask);
    xor_file_id_with_mask(mask, p);
}

enum gz_err backup_journal_position_decrypt(struct db *db, const struct vault_options *o,
                                            struct incremental_backup_position *p)
{
    DEFER(buf_fini) struct buf unheard = {0};
    struct vault_state         state;
    uint8_t                    wire[PLACE_SIZE], mask[HASH_SIZE];
    TRY(vault_state_get(db, SIDE_BUSINESS, &state));
    TRY(vault_peek_keyed_hash(o, &state, PURPOSE, encode_file_number_and_length(p, wire), mask,
                              &unheard));
    xor_file_id_with_mask(mask, p);
    return GZ_OK;
}
