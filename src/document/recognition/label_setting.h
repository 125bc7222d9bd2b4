/* Labels as they are set: spread (名　　称), glued to their values, in variant characters, or half
 * lost. In the draft each becomes a line of its own, in the words of the rules. */
#pragma once
#include "document/recognition/page_draft.h"
#include "document/recognition/paper_rules.h"

/* Of papers with running text only spread labels are joined. */
enum gz_err labels_set_apart(struct page_text *draft, const struct paper_kind *kind);
