#include "app/court/filer_encryption_key.h"

#include <stdio.h>

void court_filer_fini(struct court_filer *f)
{
    vault_key_fini(&f->encryption_key);
}

static enum gz_err create_filer_with_key(const struct court *c, struct db *db,
                                         struct bytes organisation)
{
    DEFER(vault_key_fini) struct vault_key key = {0};
    struct filer                           f = {.wrapped_n = VAULT_WRAPPED_SIZE};
    if (organisation.n > FILER_NAME_MAX) return GZ_LIMIT;
    (void)snprintf(f.name, sizeof f.name, "%.*s", (int)organisation.n,
                   (const char *)organisation.p);
    TRY(vault_key_make(c->records->identity, organisation, &key, f.wrapped));
    DB_BEGIN(db);
    const enum gz_err e = filer_add(db, &f);
    if (e == GZ_CONFLICT) return GZ_OK; /* a concurrent request has created the filer */
    TRY(e);
    return db_commit(db);
}

static enum gz_err unwrap_filer_key(const struct court *c, const struct filer *f,
                                    struct court_filer *out)
{
    out->id = f->id;
    memcpy(out->name, f->name, sizeof out->name);
    return vault_key_unwrap(c->records->identity, bytes_str(f->name),
                            (struct bytes){f->wrapped, f->wrapped_n}, &out->encryption_key);
}

enum gz_err court_filer_load_or_create(const struct court *c, struct db *db,
                                       struct bytes organisation, struct court_filer *out)
{
    struct filer f;
    enum gz_err  e = filer_get(db, organisation, &f);
    if (e == GZ_MISSING) {
        TRY(create_filer_with_key(c, db, organisation));
        e = filer_get(db, organisation, &f);
    }
    TRY(e);
    return unwrap_filer_key(c, &f, out);
}

/* `ctx` is a struct filer that has only its ID so far. */
static enum gz_err copy_filer_if_id_matches(void *ctx, const struct filer *f)
{
    struct filer *wanted = ctx;
    if (f->id == wanted->id) *wanted = *f;
    return GZ_OK;
}

enum gz_err court_filer_load_by_id(const struct court *c, struct db *db, int64_t id,
                                   struct court_filer *out)
{
    struct filer f = {.id = id};
    TRY(filer_list(db, copy_filer_if_id_matches, &f));
    return f.name[0] == 0 ? GZ_MISSING : unwrap_filer_key(c, &f, out);
}
