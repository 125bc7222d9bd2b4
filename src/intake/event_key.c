#include "intake/event_key.h"

#include <stdio.h>
#include <string.h>

#include "core/crypto/hash.h"
#include "intake/item_builder.h"

#define DIGEST_MARK "sm3-"
enum { DIGEST_BYTES = 20, KEY_SIZE = INTAKE_EVENT_NUMBER_MAX + 1 };

/* Returns true for field types that hold a personal number. The key that identifies a row (its
 * event number) is stored unencrypted, so it must not contain one. */
static bool is_id_phone_or_account_type(enum field_type type)
{
    return type == FIELD_ID_NUMBER || type == FIELD_PHONE || type == FIELD_ACCOUNT;
}

/* Writes the row's unique ID as readable text by joining its key cells. Returns false if the text
 * would be invalid or ambiguous, or would reveal a personal number; the caller then uses a hash
 * instead. */
static bool write_readable_row_id(const struct mapping *m, const struct bytes *key_cells,
                                  char out[KEY_SIZE])
{
    const struct bytes kind = m->kind->name;
    size_t             n = 0;
    if (m->key.is_list) n = (size_t)snprintf(out, KEY_SIZE, "%.*s", (int)kind.n, kind.p);
    for (size_t i = 0; i < m->key.parts_n; i++) {
        if (n >= KEY_SIZE || is_id_phone_or_account_type(mapping_field(m, m->key.parts[i])->type) ||
            (m->key.is_list && bytes_find(key_cells[i], '+') < key_cells[i].n))
            return false;
        n += (size_t)snprintf(out + n, KEY_SIZE - n, "%s%.*s", m->key.is_list ? "+" : "",
                              (int)key_cells[i].n, key_cells[i].p);
    }
    return n < KEY_SIZE && item_is_event_number(bytes_str(out)) &&
           !bytes_starts(bytes_str(out), BYTES_LIT(DIGEST_MARK));
}

static void write_hashed_row_id(const struct mapping *m, const struct bytes *key_cells,
                                char out[KEY_SIZE])
{
    struct hasher hasher;
    hasher_init(&hasher, SUITE_GM);
    for (size_t i = 0; i <= m->key.parts_n; i++) {
        hasher_add(&hasher, i == 0 ? m->kind->name : key_cells[i - 1]);
        hasher_add(&hasher, BYTES_LIT("\n"));
    }
    const struct hash digest = hasher_end(&hasher);
    size_t            n = (size_t)snprintf(out, KEY_SIZE, DIGEST_MARK);
    for (size_t i = 0; i < DIGEST_BYTES; i++)
        n += (size_t)snprintf(out + n, KEY_SIZE - n, "%02x", digest.b[i]);
}

enum gz_err event_key_make(const struct mapping *m, const struct bytes *parts, struct arena *arena,
                           struct bytes *out)
{
    char *key = arena_alloc(arena, KEY_SIZE);
    if (key == NULL) return GZ_MEMORY;
    key[0] = 0;
    if (!write_readable_row_id(m, parts, key)) write_hashed_row_id(m, parts, key);
    *out = bytes_str(key);
    return GZ_OK;
}
