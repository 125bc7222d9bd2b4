/* The key custodians' file, behind its encryption. The input describes the current file and, if it
 * goes on, the file of an interrupted key change. Each is a position to damage (2 bytes; 0 for
 * none) and two fields: the label, and the plaintext as its XOR with the real master keys. Recovery
 * must write either both real keys or no key at all. */
#include "sealed_file.h"
#include "vault/keeper_file.h"

static const char *const recovered[SIDES] = {"keys/business", "keys/identity"};
static struct db        *db;
static uint8_t           masters[SIDES][MASTER_SIZE];

static void close_bank(void)
{
    db_close(&db);
}

static void create_vault(enum vault_side side)
{
    DEFER(buf_fini) struct buf       why = {0};
    DEFER(vault_close) struct vault *vault = NULL;
    const struct scratch_path        folder = scratch_path(side_name(side));
    const struct scratch_path  key = scratch_path(side == SIDE_BUSINESS ? "master-1" : "master-2");
    const struct vault_options options = {.folder = folder.text, .master = {.path = key.text}};
    struct vault_state         state = {0};
    REQUIRE_OK(master_create(&options.master, &why));
    REQUIRE_OK(master_read(&options.master, masters[side], &why));
    REQUIRE_OK(vault_open(&options, &state, &vault, &why));
    REQUIRE_OK(db_begin(db));
    REQUIRE_OK(vault_state_put(db, side, &state));
    REQUIRE_OK(db_commit(db));
}

static void create_bank(void)
{
    DEFER(buf_fini) struct buf why = {0};
    const struct scratch_path  bank = scratch_path("bank.db"),
                               identity = scratch_path("identity.db");
    REQUIRE_OK(db_open(bank.text, &db, &why));
    require(atexit(close_bank) == 0);
    REQUIRE_OK(db_join_identity(db, identity.text, &why));
    create_vault(SIDE_BUSINESS);
    create_vault(SIDE_IDENTITY);
}

/* Sets has_key for each real key that can be read from the file. Returns whether the file is
 * undamaged and has the database's generation. */
static bool write_file(const char *name, struct bytes *input, bool has_key[SIDES])
{
    DEFER(buf_fini) struct buf plain = {0}, file = {0};
    char                       label[ENVELOPE_LABEL_MAX + 1];
    const size_t               damage = input_take_number(input, 2);
    const struct bytes         text = input_take_field(input);
    (void)snprintf(label, sizeof label, "%.*s", (int)text.n,
                   text.n == 0 ? "" : (const char *)text.p);
    label[strcspn(label, "\n")] = 0;
    REQUIRE_OK(buf_add(&plain, input_take_field(input)));
    for (size_t i = 0; i < plain.n && i < sizeof masters; i++)
        plain.p[i] ^= masters[i / MASTER_SIZE][i % MASTER_SIZE];
    seal_plaintext("master-keys", label, buf_bytes(&plain), ENVELOPE_PIECE_MAX, &file);
    if (damage != 0) file.p[damage % file.n] ^= 1;
    scratch_write(name, buf_bytes(&file));
    for (size_t i = 0; i < SIDES && damage == 0 && plain.n == sizeof masters; i++)
        has_key[i] |= memcmp(plain.p + i * MASTER_SIZE, masters[i], MASTER_SIZE) == 0;
    return damage == 0 && bytes_starts(bytes_str(label), BYTES_LIT("generation 1 "));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(buf_fini) struct buf why = {0};
    struct bytes               input = {data, size};
    bool                       has_key[SIDES] = {false, false};
    if (scratch_set_up()) create_bank();
    const struct scratch_path  folder = scratch_empty_folder("keepers");
    const struct scratch_path  paths[SIDES] = {scratch_path(recovered[0]),
                                               scratch_path(recovered[1])};
    const struct master_source sources[SIDES] = {{.path = paths[0].text}, {.path = paths[1].text}};
    (void)scratch_empty_folder("keys");
    const bool is_current = write_file("keepers/" KEEPER_FILE, &input, has_key);
    if (input.n > 0) (void)write_file("keepers/" KEEPER_FILE MASTER_NEXT, &input, has_key);

    const bool is_recovered =
        keeper_file_recover(folder.text, scratch.key, db, sources, &why) == GZ_OK;
    const bool has_both = has_key[0] && has_key[1];
    require(is_recovered ? has_both : why.n > 0 && !(has_both && is_current));
    for (size_t i = 0; i < SIDES; i++) {
        uint8_t key[MASTER_SIZE];
        require(master_read(&sources[i], key, &why) == (is_recovered ? GZ_OK : GZ_MISSING));
        require(!is_recovered || memcmp(key, masters[i], MASTER_SIZE) == 0);
    }
    return 0;
}
