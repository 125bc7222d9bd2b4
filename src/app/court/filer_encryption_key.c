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
    out->id = f.id;
    memcpy(out->name, f.name, sizeof out->name);
    return vault_key_unwrap(c->records->identity, organisation,
                            (struct bytes){f.wrapped, f.wrapped_n}, &out->encryption_key);
}

/* The state of a search for a filer's name by ID. */
struct filer_name_search {
    int64_t    id;
    struct buf name;
};

static enum gz_err copy_filer_name_if_id_matches(void *ctx, const struct filer *f)
{
    struct filer_name_search *x = ctx;
    return f->id == x->id ? buf_add_str(&x->name, f->name) : GZ_OK;
}

enum gz_err court_filer_load_by_id(const struct court *c, struct db *db, int64_t id,
                                   struct court_filer *out)
{
    struct filer_name_search x = {.id = id};
    enum gz_err              e = filer_list(db, copy_filer_name_if_id_matches, &x);
    if (e == GZ_OK)
        e = x.name.n == 0 ? GZ_MISSING : court_filer_load_or_create(c, db, buf_bytes(&x.name), out);
    buf_fini(&x.name);
    return e;
}
