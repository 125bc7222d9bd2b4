#include "app/court/case_system/queued_event_encryption.h"

#include "base/text.h"
#include "base/wiped_buf.h"
#include "core/base64.h"
#include "host/json_type_conversions.h"

static void derive_event_key(const struct court *c, uint64_t seq, struct vault_key *out)
{
    char    room[TEXT_U64_SIZE];
    uint8_t hash[HASH_SIZE];
    static_assert(sizeof out->secret <= sizeof hash, "a hash is enough for a key");
    vault_keyed_hash(c->records->identity, "case_event", bytes_str(text_of_u64(seq, room)), hash);
    memcpy(out->secret, hash, sizeof out->secret);
    explicit_bzero(hash, sizeof hash);
}

static const struct bytes about = BYTES_LIT("case_event");

enum gz_err queued_event_encrypt(const struct court *c, uint64_t seq, const json_t *event,
                                 struct buf *out)
{
    DEFER(vault_key_fini) struct vault_key key = {0};
    DEFER(wiped_buf_fini) struct buf       plain = {0}, sealed = {0};
    derive_event_key(c, seq, &key);
    TRY(buf_reserve(&plain, json_dumpb(event, NULL, 0, JSON_COMPACT)));
    plain.n = json_dumpb(event, (char *)plain.p, plain.cap, JSON_COMPACT);
    if (plain.n == 0 || plain.n > plain.cap) return GZ_MEMORY;
    TRY(vault_seal(&key, about, buf_bytes(&plain), &sealed));
    /* The encrypted event is stored as Base64, because the database column holds text. */
    return base64_add(BASE64_STD_PADDED, buf_bytes(&sealed), out);
}

enum gz_err queued_event_decrypt(const struct court *c, uint64_t seq, struct bytes stored,
                                 json_t **out)
{
    DEFER(vault_key_fini) struct vault_key key = {0};
    DEFER(wiped_buf_fini) struct buf       plain = {0}, sealed = {0};
    if (!bytes_starts(stored, BYTES_LIT("{"))) {
        derive_event_key(c, seq, &key);
        TRY(buf_reserve(&sealed, stored.n + 1));
        TRY(base64_decode(BASE64_STD_PADDED, stored, sealed.p, sealed.cap, &sealed.n));
        TRY(vault_unseal(&key, about, buf_bytes(&sealed), &plain));
        stored = buf_bytes(&plain);
    }
    *out = json_parse(stored);
    return *out == NULL ? GZ_CORRUPT : GZ_OK;
}
