#include "app/litigation/import/import_storage.h"

#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"

/* An upload is its sealed choices, and its files in parts. A row without a kind is from a release
 * whose command sealed one text instead, under the label that the upload's key has. */
#define AS_UPLOAD  BYTES_LIT("case import")
#define AS_CHOICES BYTES_LIT("import choices")
#define AS_PART    BYTES_LIT("import part")
#define AS_REST    BYTES_LIT("import rest")

/* A part begins with one byte: this, or a file's role. A file's name and fault follow, each with
 * its NUL, and then the content. */
enum { PART_FINGERPRINTS = 0xff };

void stored_import_fini(struct stored_import *s)
{
    import_bundle_fini(&s->bundle);
    json_decref(s->choices);
    buf_fini(&s->fingerprints);
}

/* --- values with a key of their own ----------------------------------------------------------- */

static enum gz_err seal_with_own_key(const struct bank *bank, struct bytes label,
                                     struct bytes plain, struct buf *out)
{
    DEFER(vault_key_fini) struct vault_key key = {0};
    uint8_t                                wrapped[VAULT_WRAPPED_SIZE];
    if (plain.n == 0) return GZ_OK;
    TRY(vault_key_make(bank->identity, label, &key, wrapped));
    TRY(buf_add(out, BYTES_OF(wrapped)));
    return vault_seal(&key, label, plain, out);
}

/* GZ_MISSING: an earlier release, which does not know these values, has replaced the master key. */
static enum gz_err unseal_with_own_key(const struct bank *bank, struct bytes label,
                                       struct bytes sealed, struct buf *plain)
{
    DEFER(vault_key_fini) struct vault_key key = {0};
    if (sealed.n < VAULT_WRAPPED_SIZE) return GZ_CORRUPT;
    const enum gz_err e =
        vault_key_unwrap(bank->identity, label, bytes_slice(sealed, 0, VAULT_WRAPPED_SIZE), &key);
    if (e != GZ_OK) return e == GZ_MISMATCH ? GZ_MISSING : e;
    return vault_unseal(&key, label, bytes_slice(sealed, VAULT_WRAPPED_SIZE, sealed.n), plain);
}

/* --- the upload ------------------------------------------------------------------------------- */

/* The text is the mapping's size, the mapping and the sheet. Its submitter could not be asked for a
 * confirmation, which is therefore left to the reviewer, who sees the sum. */
static enum gz_err decode_released_upload(struct bytes plain, struct stored_import *out)
{
    DEFER(buf_fini) struct buf why = {0};
    const size_t               middle = sizeof(uint32_t) + read_be32(plain.p);
    const struct bundled_file  mapping = {BUNDLED_MAPPING, "", "",
                                          .content = bytes_slice(plain, sizeof(uint32_t), middle)},
                               sheet = {BUNDLED_SHEET, "", "",
                                        .content = bytes_slice(plain, middle, plain.n)};
    if (mapping.content.n > 0) TRY(import_bundle_add(&out->bundle, mapping, &why));
    TRY(import_bundle_add(&out->bundle, sheet, &why));
    return json_assign_or_fail_if_null(&out->choices, json_pack("{s:b}", "confirmed", true));
}

/* Appends the sealed part after its size. */
static enum gz_err seal_file(const struct vault_key *key, const struct bundled_file *file,
                             struct buf *parts)
{
    DEFER(wiped_buf_fini) struct buf plain = {0};
    uint8_t                          size[sizeof(uint32_t)];
    TRY(buf_add_byte(&plain, (uint8_t)file->role));
    TRY(buf_add(&plain, (struct bytes){(const uint8_t *)file->name, strlen(file->name) + 1}));
    TRY(buf_add(&plain, (struct bytes){(const uint8_t *)file->fault, strlen(file->fault) + 1}));
    TRY(buf_add(&plain, file->content));
    write_be32(size, (uint32_t)(plain.n + VAULT_OVERHEAD));
    TRY(buf_add(parts, BYTES_OF(size)));
    return vault_seal(key, AS_PART, buf_bytes(&plain), parts);
}

static enum gz_err add_sealed_parts(struct db *db, int64_t id, struct bytes parts)
{
    while (parts.n > 0) {
        const size_t end = sizeof(uint32_t) + read_be32(parts.p);
        TRY(case_import_row_add_part(db, id, bytes_slice(parts, sizeof(uint32_t), end)));
        parts = bytes_slice(parts, end, parts.n);
    }
    return GZ_OK;
}

/* Everything is encrypted before the transaction begins, so that other writers wait less. */
enum gz_err import_storage_add(const struct litigation_context *l, struct case_import_row *row,
                               const struct import_bundle *bundle, const struct import_preview *p)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(vault_key_fini) struct vault_key key = {0};
    DEFER(wiped_buf_fini) struct buf       plain = {0};
    DEFER(buf_fini) struct buf             sealed = {0}, parts = {0}, rest = {0};
    uint8_t                                wrapped[VAULT_WRAPPED_SIZE];
    TRY(json_add_text(p->choices, &plain));
    TRY(vault_key_make(l->bank->identity, AS_UPLOAD, &key, wrapped));
    TRY(vault_seal(&key, AS_CHOICES, buf_bytes(&plain), &sealed));
    for (size_t i = 0; i < bundle->files.n; i++) {
        struct bundled_file file = bundle->files.all[i];
        if (p->is_left_out.p[i] != 0) file.content.n = 0;
        TRY(seal_file(&key, &file, &parts));
    }
    TRY(seal_with_own_key(l->bank, AS_REST, buf_bytes(&p->rest), &rest));
    DB_BEGIN(l->db);
    TRY(case_import_row_add(l->db, row, BYTES_OF(wrapped), buf_bytes(&sealed)));
    TRY(add_sealed_parts(l->db, row->id, buf_bytes(&parts)));
    TRY(case_import_row_put_rest(l->db, row->id, row->asked_ms, buf_bytes(&rest)));
    return db_commit(l->db);
}

static enum gz_err open_key_of_import(const struct litigation_context *l, int64_t id,
                                      struct vault_key *key, struct buf *sealed)
{
    DEFER(buf_fini) struct buf wrapped = {0};
    TRY(case_import_row_get_file(l->db, id, &wrapped, sealed));
    return vault_key_unwrap(l->bank->identity, AS_UPLOAD, buf_bytes(&wrapped), key);
}

/* The seal vouches that this program wrote the part. */
static enum gz_err decode_part(struct bytes plain, struct stored_import *out)
{
    DEFER(buf_fini) struct buf why = {0};
    if (plain.p[0] == PART_FINGERPRINTS)
        return buf_add(&out->fingerprints, bytes_slice(plain, 1, plain.n));
    struct bundled_file file = {(enum bundled_role)plain.p[0], .name = (const char *)plain.p + 1};
    file.fault = file.name + strlen(file.name) + 1;
    file.content = bytes_slice(plain, 1 + strlen(file.name) + 1 + strlen(file.fault) + 1, plain.n);
    return import_bundle_add(&out->bundle, file, &why);
}

static enum gz_err open_parts(struct db *db, int64_t id, const struct vault_key *key,
                              struct stored_import *out)
{
    for (int64_t part_id = 0;;) {
        DEFER(wiped_buf_fini) struct buf sealed = {0}, plain = {0};
        const enum gz_err                e = case_import_row_next_part(db, id, &part_id, &sealed);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
        TRY(vault_unseal(key, AS_PART, buf_bytes(&sealed), &plain));
        TRY(decode_part(buf_bytes(&plain), out));
    }
}

enum gz_err import_storage_open(const struct litigation_context *l,
                                const struct case_import_row *row, struct stored_import *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(vault_key_fini) struct vault_key key = {0};
    DEFER(wiped_buf_fini) struct buf       sealed = {0}, plain = {0};
    const bool                             is_released = row->kind[0] == 0;
    TRY(open_key_of_import(l, row->id, &key, &sealed));
    TRY(vault_unseal(&key, is_released ? AS_UPLOAD : AS_CHOICES, buf_bytes(&sealed), &plain));
    if (is_released) TRY(decode_released_upload(buf_bytes(&plain), out));
    else TRY(json_assign_or_fail_if_null(&out->choices, json_parse(buf_bytes(&plain))));
    return open_parts(l->db, row->id, &key, out);
}

enum gz_err import_storage_approve(const struct litigation_context *l, struct case_import_row *row,
                                   const struct import_preview *seen)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(vault_key_fini) struct vault_key key = {0};
    DEFER(buf_fini) struct buf             file = {0}, plain = {0}, part = {0}, rest = {0};
    TRY(open_key_of_import(l, row->id, &key, &file));
    TRY(buf_add_byte(&plain, PART_FINGERPRINTS));
    TRY(buf_add(&plain, buf_bytes(&seen->fingerprints)));
    TRY(vault_seal(&key, AS_PART, buf_bytes(&plain), &part));
    TRY(seal_with_own_key(l->bank, AS_REST, buf_bytes(&seen->rest), &rest));
    row->total = seen->items_n; /* An upgrade since the submission may read other rows. */
    DB_BEGIN(l->db);
    TRY(case_import_row_update(l->db, row, CASE_IMPORT_RUNNING));
    TRY(case_import_row_add_part(l->db, row->id, buf_bytes(&part)));
    TRY(case_import_row_put_rest(l->db, row->id, time_to_ms(clock_now()), buf_bytes(&rest)));
    return db_commit(l->db);
}

/* --- the refused rows ------------------------------------------------------------------------- */

enum gz_err import_storage_open_rest(const struct litigation_context *l, int64_t id,
                                     struct buf *xlsx)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(buf_fini) struct buf             sealed = {0};
    TRY(case_import_row_get_rest(l->db, id, &sealed));
    return unseal_with_own_key(l->bank, AS_REST, buf_bytes(&sealed), xlsx);
}

enum gz_err import_storage_drop_old_rest(struct db *db, struct time now)
{
    const int64_t     kept_ms = INT64_C(1000) * 3600 * 24 * IMPORT_REST_DAYS;
    int64_t           id;
    const enum gz_err e = case_import_row_find_old_rest(db, time_to_ms(now) - kept_ms, &id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    DB_BEGIN(db);
    TRY(case_import_row_put_rest(db, id, 0, (struct bytes){0}));
    return db_commit(db);
}

/* --- remembered choices ----------------------------------------------------------------------- */

/* A stored text is the sub-branch of the person who chose, with its NUL, and then the choices. */

static bool is_of_sub_branch(struct bytes text, struct bytes sub_branch)
{
    return bytes_eq(bytes_slice(text, 0, bytes_find(text, 0)), sub_branch);
}

/* Only the sheets that are read count, since the first line of another may be somebody's data. */
static struct hash hash_headings(struct bytes sub_branch, const struct sheet_choices *choices)
{
    struct hasher h;
    hasher_init(&h, SUITE_GM);
    hasher_add(&h, sub_branch);
    POOL_EACH(sheet, choices->sheets) {
        if (strcmp(sheet->kind, USE_NONE) == 0) continue;
        POOL_EACH(column, sheet->columns) hasher_add(&h, bytes_str(column->heading));
    }
    return hasher_end(&h);
}

enum gz_err import_storage_remember(const struct litigation_context *l, struct bytes sub_branch,
                                    const struct sheet_choices *choices)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    DEFER(json_unref) json_t              *json = NULL;
    DEFER(wiped_buf_fini) struct buf       plain = {0}, sealed = {0};
    const struct hash                      headings = hash_headings(sub_branch, choices);
    TRY(sheet_choices_encode(choices, &json));
    TRY(buf_add(&plain, sub_branch));
    TRY(buf_add_byte(&plain, 0));
    TRY(json_add_text(json, &plain));
    TRY(seal_with_own_key(l->bank, AS_CHOICES, buf_bytes(&plain), &sealed));
    DB_BEGIN(l->db);
    TRY(case_import_row_put_choices(l->db, BYTES_OF(headings.b), buf_bytes(&sealed)));
    return db_commit(l->db);
}

enum chosen_in { CHOSEN_HERE, CHOSEN_ELSEWHERE };
static enum gz_err add_stored_choices(const struct litigation_context *l, struct bytes sub_branch,
                                      enum chosen_in wanted, struct sheet_choices *out)
{
    for (int64_t id = INT64_MAX;;) {
        DEFER(wiped_buf_fini) struct buf sealed = {0}, plain = {0}, why = {0};
        enum gz_err                      e = case_import_row_earlier_choices(l->db, &id, &sealed);
        if (e == GZ_OK) e = unseal_with_own_key(l->bank, AS_CHOICES, buf_bytes(&sealed), &plain);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
        const struct bytes text = buf_bytes(&plain);
        if (is_of_sub_branch(text, sub_branch) != (wanted == CHOSEN_HERE)) continue;
        DEFER(json_unref) json_t *json =
            json_parse(bytes_slice(text, bytes_find(text, 0) + 1, text.n));
        TRY(json == NULL ? GZ_MEMORY : sheet_choices_decode(json, out, &why));
    }
}

/* The reader passes over a kind or use that it does not know. */
static void keep_only_as_proposal(struct sheet_choice *sheet)
{
    if (strcmp(sheet->kind, USE_NONE) == 0) sheet->kind = "";
    sheet->fields.n = 0;
    sheet->total = NULL;
    POOL_EACH(column, sheet->columns) {
        column->is_confirmed = false;
        if (strcmp(column->use, USE_NONE) == 0 || strcmp(column->use, USE_AS_TEXT) == 0)
            column->use = "";
    }
}

/* Another sub-branch's 区法院 or 老于 is another one, and what it confirmed or left out says
 * nothing about this file. Only its assignment of columns is proposed. */
enum gz_err import_storage_recall(const struct litigation_context *l, struct bytes sub_branch,
                                  struct sheet_choices *out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(l->bank->gate);
    TRY(add_stored_choices(l, sub_branch, CHOSEN_HERE, out));
    const size_t own_sheets_n = out->sheets.n, own_words_n = out->words.n;
    TRY(add_stored_choices(l, sub_branch, CHOSEN_ELSEWHERE, out));
    out->words.n = own_words_n;
    for (size_t i = own_sheets_n; i < out->sheets.n; i++)
        keep_only_as_proposal(&out->sheets.all[i]);
    return GZ_OK;
}
