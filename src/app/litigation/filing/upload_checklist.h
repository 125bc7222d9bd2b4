/* The first page of a suit's upload package: what staff must still add, seal or sign. */
#pragma once
#include "app/litigation/filing/document_seal_status.h"

/* What was found while the package was put together. Each buffer has one line for each item. */
struct upload_checklist {
    bool       has_licence;
    struct buf remarks;      /* about exhibits that are not merged or have no certificate */
    struct buf files;        /* the files to upload */
    struct buf signed_files; /* the originals whose signatures the merged files have lost */
};
void upload_checklist_fini(struct upload_checklist *c); /* Use with DEFER. */

/* Appends the page as a PDF. */
enum gz_err upload_checklist_write(const struct upload_checklist *c, struct fonts *fonts,
                                   const struct suit_seal_checklist *documents, struct buf *out);
