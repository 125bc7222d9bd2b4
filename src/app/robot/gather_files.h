/* Pictures and files that came with a round: which of them were fixed before, and what stands in
 * those that say who somebody is. */
#pragma once
#include "app/robot/collection_paper.h"
#include "app/robot/hand_over_scans.h"

struct gathered_files {
    size_t                 n, room, size;
    struct collected_file *list; /* pictures that cards name, and files that were fixed nowhere */
    json_t                *readings; /* of those files, as read_papers.h has them */
};
void gathered_files_fini(struct gathered_files *f); /* for DEFER */

/* Adds to r->collected its files and the cards that were read from them. */
enum gz_err files_gather(const struct gathering *g, const struct gathered_round *r,
                         struct gathered_files *out);
