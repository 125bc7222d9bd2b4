#include "app/litigation/settings_shelf.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/settings_rows.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"
#include "store/litigation/setting_change.h"
#include "store/people/bank_identity.h"

enum { ABOUT_SIZE = 48 };

struct settings_shelf {
    const struct bank *bank;
    pthread_mutex_t    lock; /* protects `versions`, whose elements are immutable */
    /* An array of all versions of the settings, indexed by version number. */
    json_t            *versions;
};

/* --- matching and patching rows of the settings ----------------------------------------------- */

json_t *settings_find_matching_row(const json_t *settings, const char *list_name,
                                   const json_t *scope)
{
    return settings_row_find(settings, settings_scope_of(list_name, scope));
}

static enum gz_err apply_json_merge_patch(json_t *target, json_t *patch)
{
    const char *member;
    json_t     *value;
    json_object_foreach(patch, member, value) {
        json_t                   *there = json_object_get(target, member);
        DEFER(json_unref) json_t *merged = !json_is_object(value)  ? json_incref(value)
                                           : json_is_object(there) ? json_copy(there)
                                                                   : json_object();
        if (merged == NULL) return GZ_MEMORY;
        if (json_is_object(value)) TRY(apply_json_merge_patch(merged, value));
        if (json_is_null(merged) || (json_is_object(merged) && json_object_size(merged) == 0))
            (void)json_object_del(target, member);
        else if (json_object_set(target, member, merged) != 0) return GZ_MEMORY;
    }
    return GZ_OK;
}

/* Appends a copy of a settings row (which may be NULL) with the change applied. The row is copied
 * because versions of the settings share their rows. */
static enum gz_err append_patched_settings_row(json_t *rows, json_t *row, const json_t *change)
{
    DEFER(json_unref) json_t *own = json_is_object(row) ? json_copy(row) : json_object();
    if (json_object_update_missing(own, json_object_get(change, "for")) != 0) return GZ_MEMORY;
    TRY(apply_json_merge_patch(own, json_object_get(change, "patch")));
    return json_array_append(rows, own) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Applies a change to one list of the settings `before`, giving `rows`. A loan uses the first row
 * that matches it. So to change a general row for just one sub-branch or template, a changed copy
 * is inserted before it. */
static enum gz_err apply_change_to_settings_rows(const json_t *before, const char *list,
                                                 const json_t *change, json_t *rows)
{
    const struct settings_scope scope = settings_scope_of(list, json_object_get(change, "for"));
    const json_t               *excepted = json_object_get(change, "except");
    bool                        is_covered = false;
    JSON_EACH(row, json_object_get(before, list)) {
        const struct settings_scope own = settings_scope_of(list, row);
        DEFER(json_unref) json_t   *names = excepted == NULL ? NULL : settings_scope_encode(own);
        const bool is_met = !is_covered && settings_row_overlaps(before, row, scope) &&
                            !json_array_contains(excepted, names);
        if (is_met) TRY(append_patched_settings_row(rows, row, change));
        if ((!is_met || settings_scope_is_narrower(scope, own)) &&
            json_array_append(rows, row) != 0)
            return GZ_MEMORY;
        is_covered |= is_met && !settings_scope_is_narrower(own, scope);
    }
    return is_covered ? GZ_OK : append_patched_settings_row(rows, NULL, change);
}

static enum gz_err copy_rows_of_other_branches(const json_t *before, const json_t *change,
                                               json_t *rows)
{
    const struct settings_scope removed =
        settings_scope_of("branches", json_object_get(change, "for"));
    JSON_EACH(row, json_object_get(before, "branches")) {
        const bool serves_others =
            settings_scope_is_narrower(removed, settings_scope_of("branches", row));
        if (serves_others || !settings_row_overlaps(before, row, removed))
            TRY(json_append(rows, json_incref(row)));
    }
    return GZ_OK;
}

/* --- versions of the settings ----------------------------------------------------------------- */

size_t settings_version_number(const json_t *settings)
{
    return (size_t)json_member_int(settings, "page_changes");
}

const json_t *settings_last_change(const json_t *settings)
{
    return json_object_get(settings, "page_change");
}

static enum gz_err make_next_settings_version(const json_t *before, json_t *change, json_t **out)
{
    const char               *list = json_member_str(change, "list");
    DEFER(json_unref) json_t *rows = json_array();
    if (json_member_bool(change, "is_removal"))
        TRY(copy_rows_of_other_branches(before, change, rows));
    else TRY(apply_change_to_settings_rows(before, list, change, rows));
    DEFER(json_unref) json_t *version =
        json_pack("{s:O, s:O, s:I}", list, rows, "page_change", change, "page_changes",
                  (json_int_t)settings_version_number(before) + 1);
    if (json_object_update_missing(version, (json_t *)(uintptr_t)before) != 0) return GZ_MEMORY;
    *out = json_incref(version);
    return GZ_OK;
}

const json_t *settings_at_version(struct settings_shelf *s, size_t number)
{
    TURN_TAKE(s->lock);
    return json_array_get(s->versions, number);
}

const json_t *settings_shelf_now(struct settings_shelf *s)
{
    if (s == NULL) return NULL;
    TURN_TAKE(s->lock);
    return json_array_get(s->versions, json_array_size(s->versions) - 1);
}

static enum gz_err activate_settings_version(struct settings_shelf *s, json_t *version)
{
    TURN_TAKE(s->lock);
    if (json_array_append(s->versions, version) != 0) return GZ_MEMORY;
    bank_identity_set(settings_bank_name(version), settings_bank_hotline(version),
                      settings_bank_name(json_array_get(s->versions, 0)));
    return GZ_OK;
}

/* --- storing and loading changes of the settings ---------------------------------------------- */

static struct bytes settings_change_encryption_context(size_t version, char text[ABOUT_SIZE])
{
    (void)snprintf(text, ABOUT_SIZE, "setting %zu", version);
    return bytes_str(text);
}

/* Decrypts a stored change and applies it. Each ciphertext is bound to its version number, so a
 * missing earlier change is detected too. */
static enum gz_err decrypt_and_apply_settings_change(struct settings_shelf       *s,
                                                     const struct setting_change *c)
{
    DEFER(vault_key_fini) struct vault_key key = {0};
    DEFER(wiped_buf_fini) struct buf       text = {0};
    DEFER(json_unref) json_t              *version = NULL;
    const json_t                          *before = settings_shelf_now(s);
    char                                   about[ABOUT_SIZE];
    enum gz_err e = vault_key_unwrap(s->bank->vault, BYTES_LIT(SETTING_KEY_ABOUT),
                                     (struct bytes){c->key, c->key_n}, &key);
    if (e == GZ_OK)
        e = vault_unseal(
            &key, settings_change_encryption_context(settings_version_number(before) + 1, about),
            buf_bytes(&c->sealed), &text);
    if (e != GZ_OK) return e == GZ_MEMORY ? e : GZ_CORRUPT;
    DEFER(json_unref) json_t *change = json_parse(buf_bytes(&text));
    TRY(change == NULL ? GZ_CORRUPT : make_next_settings_version(before, change, &version));
    return activate_settings_version(s, version);
}

enum gz_err settings_shelf_open(const struct bank *bank, struct db *db, json_t *file,
                                struct settings_shelf **out)
{
    static const char *const lists[] = {"branches", "texts", "matters", "bank"};

    DEFER(settings_shelf_close) struct settings_shelf *s = calloc(1, sizeof *s);
    DEFER(setting_change_fini) struct setting_change   c = {0};
    enum gz_err                                        e;
    if (s == NULL) return GZ_MEMORY;
    (void)pthread_mutex_init(&s->lock, NULL);
    s->bank = bank;
    s->versions = json_array();
    DEFER(json_unref) json_t *first = json_object();
    for (size_t i = 0; i < COUNT_OF(lists); i++) {
        json_t *rows = json_object_get(file, lists[i]);
        if (rows != NULL) TRY(json_put(first, lists[i], json_incref(rows)));
    }
    TRY(activate_settings_version(s, first));
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    while ((e = setting_change_next(db, &c)) == GZ_OK)
        TRY(decrypt_and_apply_settings_change(s, &c));
    if (e != GZ_MISSING) return e;
    *out = s;
    s = NULL;
    return GZ_OK;
}

void settings_shelf_close(struct settings_shelf **s)
{
    if (*s == NULL) return;
    json_decref((*s)->versions);
    (void)pthread_mutex_destroy(&(*s)->lock);
    free(*s);
    *s = NULL;
}

static enum gz_err encrypt_and_store_settings_change(const struct bank *bank, struct db *db,
                                                     const json_t *version, const struct audit *a)
{
    DEFER(key_gate_leave) struct key_gate           *gate = key_gate_enter(bank->gate);
    DEFER(vault_key_fini) struct vault_key           key = {0};
    DEFER(wiped_buf_fini) struct buf                 text = {0};
    DEFER(setting_change_fini) struct setting_change c = {
        .number = (int64_t)settings_version_number(version), .key_n = VAULT_WRAPPED_SIZE};
    char         about[ABOUT_SIZE];
    const size_t n = json_dumpb(settings_last_change(version), NULL, 0, JSON_COMPACT);
    TRY(buf_reserve(&text, n));
    text.n = json_dumpb(settings_last_change(version), (char *)text.p, n, JSON_COMPACT);
    TRY(vault_key_make(bank->vault, BYTES_LIT(SETTING_KEY_ABOUT), &key, c.key));
    TRY(vault_seal(&key,
                   settings_change_encryption_context(settings_version_number(version), about),
                   buf_bytes(&text), &c.sealed));
    DB_BEGIN(db);
    TRY(setting_change_add(db, &c));
    TRY(audit_add(db, a));
    return db_commit(db);
}

/* If two users change the same version of the settings at once, the database accepts only one
 * change, because version numbers are unique. */
enum gz_err settings_shelf_add(struct settings_shelf *s, struct db *db, const json_t *after,
                               json_t *change, const struct audit *a)
{
    const char               *list = json_member_str(change, "list");
    DEFER(json_unref) json_t *version = NULL;
    TRY(make_next_settings_version(after, change, &version));
    if (json_equal(json_object_get(version, list), json_object_get(after, list)))
        return GZ_MALFORMED;
    TRY(encrypt_and_store_settings_change(s->bank, db, version, a));
    return activate_settings_version(s, version);
}
