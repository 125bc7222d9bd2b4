/* A sealed file: it opens to the length that its form implies, or nothing of it is given out. */
#include "app/people/sm2_encrypted_file.h"
#include "base/text.h"
#include "fuzz.h"

static struct unwrap_key *key;

static void close_key(void)
{
    unwrap_key_close(&key);
}

/* The key of the vectors in tests/vectors/people.jsonl. */
static void open_key(void)
{
    const char *hex = "c185f8857a4b64a971773c7d081d35b96eeb60f6fa4af84a41a04885e89dd115";
    uint8_t     scalar[UNWRAP_SCALAR_SIZE];
    require(text_from_hex(bytes_str(hex), scalar, sizeof scalar) == GZ_OK);
    require(unwrap_key_from_private_scalar(scalar, &key) == GZ_OK && atexit(close_key) == 0);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(buf_fini) struct buf plain = {0};
    const uint8_t              id[KEY_ID_SIZE] = {0x75, 0x00, 0x4b, 0xdc};
    struct bytes               body = {data, size}, line;
    if (key == NULL) open_key();
    const enum gz_err e = sm2_file_decrypt(body, key, id, &plain);
    for (int i = 0; i < 3; i++) (void)bytes_take_line(&body, &line);
    require(e == GZ_OK || e == GZ_MALFORMED || e == GZ_DENIED || e == GZ_MISMATCH);
    require(plain.n == (e == GZ_OK ? body.n - 16 : 0));
    return 0;
}
