/* The body of an upload as far as it has come. It is kept whole, except for large originals in
 * multipart/form-data: these are sealed as they come, and in the text only their begin is left. */
#pragma once
#include "api/evidence/evidence_site.h"
#include "api/multipart.h"

#define EVIDENCE_ITEM_TOO_LARGE "一笔的 JSON 至多 48 MiB：原件较大时请用 multipart/form-data 另附"

/* An original that was taken out. */
struct received_original {
    size_t             at; /* where its content begins in the text; ORIGINAL_BEGIN bytes are left */
    struct blob_draft *sealed;
};
struct received_body {
    struct evidence_site    *site;
    struct buf               text;                                  /* counted by evidence_keep */
    char                     delimiter[MULTIPART_BOUNDARY_MAX + 5]; /* "": no multipart */
    const char              *document;                /* part that stays in the text */
    size_t                   part, content, searched; /* offsets of the part that is coming */
    bool                     is_open;                 /* the last original is being written */
    size_t                   n;
    struct received_original originals[MULTIPART_PARTS_MAX];
    const char              *too_large; /* after GZ_LIMIT: which limit, and what to do */
};
/* boundary NULL: no multipart. document lives as long. */
void received_body_init(struct received_body *b, struct evidence_site *site, const char *boundary,
                        const char *document);
void received_body_fini(struct received_body *b); /* for DEFER: wipes */
/* GZ_LIMIT: the text is over EVIDENCE_BODY_MAX, or an original over INTAKE_ORIGINAL_MAX. GZ_BUSY:
 * too much is kept for all callers together. GZ_IO: the vault's disk is full. */
enum gz_err        received_body_add(struct received_body *b, struct bytes piece);
/* Of a part of the text; NULL: it is all there. */
struct blob_draft *received_body_sealed(const struct received_body *b, struct bytes content);
/* Whoever reads the text finds each original as the content of a part. */
bool               received_body_fits(const struct received_body *b, const struct multipart *m);
