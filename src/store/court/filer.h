/* Who files at the courts' platform: made at the first request, since who may is configuration. */
#pragma once
#include "store/db/db.h"

enum { FILER_NAME_MAX = 128, FILER_WRAPPED_MAX = 128 };

struct filer {
    int64_t id;
    char    name[FILER_NAME_MAX + 1]; /* organisation */
    size_t  wrapped_n;
    uint8_t wrapped[FILER_WRAPPED_MAX]; /* the key of its lines and files */
};
/* GZ_MISSING. */
enum gz_err filer_get(struct db *db, struct bytes name, struct filer *out);
/* In a transaction; id is filled. GZ_CONFLICT: it is there. */
enum gz_err filer_add(struct db *db, struct filer *f);
/* Its key, wrapped anew. In a transaction. */
enum gz_err filer_set_key(struct db *db, const struct filer *f);
typedef enum gz_err (*filer_visitor)(void *ctx, const struct filer *f);
enum gz_err filer_list(struct db *db, filer_visitor visit, void *ctx);
