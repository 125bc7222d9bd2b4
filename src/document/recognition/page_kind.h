/* What a page is, by the words that are printed on it. */
#pragma once
#include "base/date.h"
#include "document/recognition/page_draft.h"
#include "document/recognition/paper_rules.h"

struct page_kind {
    enum recognition_kind kind;
    unsigned              percent;       /* of its signs */
    bool                  has_all_heads; /* of a slip: both parties */
};
enum gz_err page_kind_find(const struct paper_rules *rules, const struct page_text *t,
                           struct page_kind *out);

/* Another certificate whose lines lie among those of this one, so that no cut parted them. */
struct page_beside {
    const char *label;   /* NULL: none */
    bool        is_back; /* only the back of this card */
};
enum gz_err page_beside_find(const struct paper_rules *rules, const struct page_text *t,
                             enum recognition_kind own, struct date today, struct page_beside *out);
