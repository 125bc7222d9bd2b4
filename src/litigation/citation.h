/* How a paper made for the suit names the records beneath it: the field `records` of its own record
 * (kind case.exhibit), which is fixed with it. A few stand there by their evidence numbers, with 、
 * between. More than fit stand by their places in the paper's matter: "本事项第 3-200、202 条",
 * behind the evidence numbers of those that another matter of the loan has. Pure. */
#pragma once
#include "base/buf.h"

enum {
    CITATION_IDS_MAX = 100,
    CITATION_SIZE_MAX = 3900, /* bytes; the kind's field takes 4,000 */
};

struct cited {
    struct bytes id;
    uint64_t     seq; /* in the paper's matter; 0: it is of another */
};
/* Appends the text. list: as they were recorded. What CITATION_SIZE_MAX does not hold is left out.
 */
enum gz_err citation_encode(const struct cited *list, size_t n, struct buf *out);
/* Does the text name this record? A text of no known form names none. */
bool        citation_names(struct bytes text, struct cited record);
