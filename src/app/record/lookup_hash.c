#include "app/record/lookup_hash.h"

#include <string.h>

#include "base/buf.h"
#include "base/check_digit.h"

enum gz_err lookup_hash_matter(const struct bank *bank, struct bytes source, struct bytes number,
                               uint8_t out[HASH_SIZE])
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(buf_add(&text, source));
    TRY(buf_add_byte(&text, '\n'));
    TRY(buf_add(&text, number));
    vault_keyed_hash(bank->identity, "matter", buf_bytes(&text), out);
    return GZ_OK;
}

void lookup_hash_loan(const struct bank *bank, struct bytes number, uint8_t out[HASH_SIZE])
{
    vault_keyed_hash(bank->identity, "loan", number, out);
}

void lookup_hash_file(const struct bank *bank, struct hash sm3, uint8_t out[HASH_SIZE])
{
    vault_keyed_hash(bank->identity, "file", BYTES_OF(sm3.b), out);
}

int64_t lookup_hash_sought(const struct bank *bank, struct bytes text)
{
    uint8_t whole[HASH_SIZE];
    vault_keyed_hash(bank->identity, "sought", text, whole);
    return (int64_t)(read_be64(whole) >> 1);
}

void lookup_hash_person(const struct bank *bank, struct bytes id_number,
                        uint8_t out[PERSON_HASH_SIZE])
{
    uint8_t      number[ID_NUMBER_SIZE] = {0}, whole[HASH_SIZE];
    const size_t n = id_number.n < sizeof number ? id_number.n : sizeof number;
    if (n > 0) memcpy(number, id_number.p, n);
    if (number[sizeof number - 1] == 'x') number[sizeof number - 1] = 'X';
    vault_keyed_hash(bank->identity, "person", (struct bytes){number, n}, whole);
    memcpy(out, whole, PERSON_HASH_SIZE);
    explicit_bzero(number, sizeof number);
}
