/* An organisation that files on the platform, with the key that encrypts its filings and files. */
#pragma once
#include "app/court/court_platform_context.h"
#include "store/court/filer.h"

struct court_filer {
    int64_t          id;
    char             name[FILER_NAME_MAX + 1];
    struct vault_key encryption_key;
};
void        court_filer_fini(struct court_filer *f); /* Wipes the key. Use with DEFER. */
/* Loads the filer with this name. Creates it, with a new key, on its first request. */
enum gz_err court_filer_load_or_create(const struct court *c, struct db *db,
                                       struct bytes organisation, struct court_filer *out);
/* Loads an existing filer by ID. */
enum gz_err court_filer_load_by_id(const struct court *c, struct db *db, int64_t id,
                                   struct court_filer *out);
