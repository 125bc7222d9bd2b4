/* The journal, behind its encryption. The input is a byte of options and a list of fields. Each
 * field is one piece of a journal file, and an empty field begins the next file. Every entry that
 * is accepted must encode to its piece again and must name no path outside its root. The journal is
 * then applied to two databases, which must stay untouched if it is refused. */
#include "app/operation/backup_journal_file.h"
#include "app/operation/backup_journal_replay.h"
#include "sealed_file.h"

enum { FILES_MAX = 4, UP_TO_GAP = 1, ON_POSTGRES = 2 };

#define ORIGINAL "the database of the backup"

static bool has_parent_step(const char *name)
{
    const struct bytes path = bytes_str(name);
    return strcmp(name, "..") == 0 || bytes_starts(path, BYTES_LIT("../")) ||
           bytes_ends(path, BYTES_LIT("/..")) || strstr(name, "/../") != NULL;
}

/* copy: a journal file that is open for writing; it keeps the last entry's plaintext. */
static void check_entry(const struct backup_journal_entry *e, struct bytes piece,
                        struct backup_journal_file *copy)
{
    enum { MODE_AT = 10 };
    REQUIRE_OK(backup_journal_file_append_entry(copy, e));
    require(copy->plain.n == piece.n);
    require(e->source_index < (e->name == NULL ? WAL_TAIL_FILES : JOURNAL_ROOTS));
    if (e->name != NULL) {
        require(e->name[0] != 0 && e->name[0] != '/' && !has_parent_step(e->name));
        /* The decoder keeps only the owner's permissions. */
        require(e->mode == (read_be16(piece.p + MODE_AT) & 0700U));
        memcpy(copy->plain.p + MODE_AT, piece.p + MODE_AT, 2);
    }
    require(bytes_eq(buf_bytes(&copy->plain), piece));
}

/* Returns the number of complete deliveries in the file. */
static uint64_t read_file(const char *name, struct bytes fields, struct backup_journal_file *copy)
{
    DEFER(backup_journal_file_close) struct backup_journal_file f = {.fd = -1};
    const struct scratch_path                                   path = scratch_path(name);
    struct backup_journal_entry                                 e;
    uint64_t                                                    deliveries = 0;
    if (backup_journal_file_open(&f, path.text, scratch.key) != GZ_OK) return 0;
    (void)input_take_field(&fields); /* the head */
    while (backup_journal_file_read_next_entry(&f, &e) == GZ_OK) {
        check_entry(&e, input_take_field(&fields), copy);
        deliveries += e.type == JOURNAL_END;
    }
    return deliveries;
}

static void write_file(const char *name, struct bytes *input)
{
    DEFER(envelope_free) struct envelope *e = NULL;
    DEFER(buf_fini) struct buf            file = {0};
    REQUIRE_OK(envelope_begin_encryption(&scratch.readers, JOURNAL_KIND, "bank", &e, &file));
    for (struct bytes piece; (piece = input_take_field(input)).n > 0;)
        REQUIRE_OK(envelope_encrypt_piece(e, piece, ENVELOPE_NOT_LAST, &file));
    scratch_write(name, buf_bytes(&file));
}

static void create_restored_backup(struct backup_journal_source_paths *paths)
{
    static const char *const databases[WAL_TAIL_FILES] = {"data/bank.db", "data/identity.db"};
    static const char *const roots[JOURNAL_ROOTS] = {"data/vault", "data/identity", "data/inbox"};
    (void)scratch_empty_folder("data");
    for (size_t i = 0; i < WAL_TAIL_FILES; i++) {
        scratch_write(databases[i], BYTES_LIT(ORIGINAL));
        REQUIRE_OK(path_join(scratch.folder, databases[i], paths->databases[i], PATH_MAX));
    }
    for (size_t i = 0; i < JOURNAL_ROOTS; i++)
        REQUIRE_OK(path_join(scratch.folder, roots[i], paths->data_folders[i], PATH_MAX));
}

/* The backup points to file 1, whose identifier is all zeros. */
static void apply_journal(const char *folder, size_t options, uint64_t deliveries)
{
    static struct backup_journal_source_paths  paths;
    DEFER(buf_fini) struct buf                 why = {0};
    struct backup_journal_replay_result        laid;
    const struct backup_journal_replay_options request = {
        .folder = folder,
        .key = scratch.key,
        .backup_bounds = {.first = {.number = 1}, .last = {.number = 1}},
        .paths = &paths,
        .gap_policy = (options & UP_TO_GAP) != 0 ? JOURNAL_UP_TO_GAP : JOURNAL_REFUSE_GAP,
        .is_postgres = (options & ON_POSTGRES) != 0};
    create_restored_backup(&paths);
    const enum gz_err e = backup_journal_replay(&request, &laid, &why);
    require((why.n > 0) == (e != GZ_OK || laid.has_gap));
    if (e == GZ_OK) {
        require(laid.writes <= deliveries && laid.superseded_writes <= deliveries - laid.writes);
        REQUIRE_OK(backup_journal_describe_replay(&laid, &why));
    }
    if (e == GZ_OK || e == GZ_IO) return;
    for (size_t i = 0; i < WAL_TAIL_FILES; i++) {
        DEFER(buf_fini) struct buf database = {0};
        REQUIRE_OK(file_read(paths.databases[i], sizeof ORIGINAL, &database));
        require(bytes_eq(buf_bytes(&database), BYTES_LIT(ORIGINAL)));
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    DEFER(backup_journal_file_close) struct backup_journal_file copy = {.fd = -1};
    struct bytes                                                input = {data, size};
    uint64_t                                                    deliveries = 0;
    (void)scratch_set_up();
    const size_t              options = input_take_number(&input, 1);
    const struct scratch_path folder = scratch_empty_folder("journal");
    const struct scratch_path copies = scratch_empty_folder("copy");
    REQUIRE_OK(backup_journal_file_create(&copy, copies.text, "bank", &scratch.readers));
    for (uint64_t number = 1; number <= FILES_MAX && input.n > 0; number++) {
        const struct bytes fields = input;
        char               name[PATH_MAX];
        REQUIRE_OK(backup_journal_file_path("journal", number, name));
        write_file(name, &input);
        deliveries += read_file(name, fields, &copy);
    }
    apply_journal(folder.text, options, deliveries);
    return 0;
}
