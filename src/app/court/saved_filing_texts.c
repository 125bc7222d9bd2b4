#include "app/court/saved_filing_texts.h"

#include <sys/stat.h>

#include "app/court/filer_encryption_key.h"
#include "app/court/filing_text_cache.h"
#include "base/wiped_buf.h"
#include "host/version.h"
#include "store/court/filing_list_text.h"
#include "store/court/filing_row.h"

enum { SAVED_AT_ONCE = 32 };

struct text_transfer {
    const struct court *court;
    struct db          *db;
    /* The associated data of the encryption, which a filing's texts must match to be decrypted. */
    struct {
        struct hash program_and_rules;
        int64_t     filed_id;
    } binding;
    struct court_filer filer; /* The filer of the current filing. */
    struct vault_ready cipher;
    struct buf         texts;
};

static void text_transfer_fini(struct text_transfer *t)
{
    court_filer_fini(&t->filer);
    vault_ready_fini(&t->cipher);
    wiped_buf_fini(&t->texts);
}

/* The executable's size tells apart builds that have the same version, such as those made outside a
 * Git repository. */
static enum gz_err hash_program_and_rules(const struct court_filing_rule_versions *rules,
                                          struct hash                             *out)
{
    DEFER(buf_fini) struct buf text = {0};
    struct stat                program = {0};
    (void)stat("/proc/self/exe", &program);
    TRY(buf_addf(&text, "%s %s %lld ", version_own()->number, version_own()->commit,
                 (long long)program.st_size));
    for (const struct court_filing_rules *r = court_rules_in_force_on(rules, date_of_days(0));
         r != NULL; r = court_rules_next_version(rules, r->effective_from))
        TRY(buf_add(&text, r->text));
    *out = hash_of(SUITE_INTL, buf_bytes(&text));
    return GZ_OK;
}

static enum gz_err text_transfer_select_filing(struct text_transfer *t, int64_t filer_id,
                                               int64_t filed_id)
{
    t->binding.filed_id = filed_id;
    if (t->filer.id == filer_id) return GZ_OK;
    return court_filer_load_by_id(t->court, t->db, filer_id, &t->filer);
}

static struct bytes text_transfer_binding(const struct text_transfer *t)
{
    return (struct bytes){(const uint8_t *)&t->binding, sizeof t->binding};
}

static enum gz_err load_texts_of_filing(void *ctx, const struct filing_list_text *row)
{
    struct text_transfer *t = ctx;
    TRY(text_transfer_select_filing(t, row->filer_id, row->filed_id));
    t->texts.n = 0;
    const enum gz_err e = vault_unseal_ready(&t->cipher, &t->filer.encryption_key,
                                             text_transfer_binding(t), row->ciphertext, &t->texts);
    if (e != GZ_OK) return e == GZ_MISMATCH ? GZ_OK : e;
    return filing_text_cache_restore(t->court->kept, row->filed_id, buf_bytes(&t->texts));
}

enum gz_err saved_filing_texts_load(const struct court *c, struct db *db)
{
    DEFER(text_transfer_fini) struct text_transfer t = {.court = c, .db = db};
    TRY(hash_program_and_rules(c->rules, &t.binding.program_and_rules));
    return filing_list_text_each(db, load_texts_of_filing, &t);
}

static enum gz_err save_texts_of_filing(struct text_transfer *t, int64_t filed_id)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    DEFER(buf_fini) struct buf               ciphertext = {0};
    TRY(filing_row_get_by_id(t->db, filed_id, &f));
    TRY(text_transfer_select_filing(t, f.filer_id, f.id));
    TRY(vault_seal_ready(&t->cipher, &t->filer.encryption_key, text_transfer_binding(t),
                         buf_bytes(&t->texts), &ciphertext));
    return filing_list_text_put(
        t->db, &(struct filing_list_text){f.filer_id, f.id, buf_bytes(&ciphertext)});
}

enum gz_err saved_filing_texts_update(const struct court *c, struct db *db)
{
    DEFER(text_transfer_fini) struct text_transfer t = {.court = c, .db = db};
    DEFER(db_rollback) struct db                  *begun = NULL;
    int64_t                                        id = 0;
    TRY(filing_text_cache_take_unsaved(c->kept, &id, &t.texts));
    TRY(hash_program_and_rules(c->rules, &t.binding.program_and_rules));
    TRY(db_begin_early(db));
    begun = db;
    size_t n = 0;
    do TRY(save_texts_of_filing(&t, id));
    while (++n < SAVED_AT_ONCE && filing_text_cache_take_unsaved(c->kept, &id, &t.texts) == GZ_OK);
    begun = NULL;
    return db_commit(db);
}
