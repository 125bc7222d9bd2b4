/* The copies of documents that must be attached to an application for enforcement.
 * LAW 执行工作规定#18 */
#pragma once
#include "app/litigation/motion/kinds/motion_builder.h"

struct enforcement_attachments {
    /* The attachments that the bank can supply, as a JSON array of documents. Each has the court's
     * document category in its field "slot". */
    json_t *documents;
    json_t *missing_titles; /* the titles of the documents that staff must hand in themselves */
};
/* Frees its contents. Use with DEFER. */
void enforcement_attachments_fini(struct enforcement_attachments *c);

/* Finds the documents to attach to an application for enforcement. An unreadable or oversized file
 * is listed as missing. For a resumption, the paper of its `ground` is attached too: the ruling
 * that ended the enforcement, or the 执行和解. *out must be zeroed. */
enum gz_err enforcement_attachments_find(const struct motion_builder    *d,
                                         const struct loan_event        *ground,
                                         struct enforcement_attachments *out);
/* Returns the version of the settings that holds the bank's licence, or 0. */
json_int_t  enforcement_attachments_licence(const struct motion_builder *d);
