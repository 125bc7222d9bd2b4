/* A slip prints 户名 and 账号 twice, and a head says whose they are: 付款人, upright or level
 * before the rows, or above them. In the draft such a label gets its head: 付款人户名. */
#pragma once
#include "document/recognition/page_draft.h"
#include "document/recognition/paper_rules.h"

/* After labels_set_apart. */
enum gz_err party_heads_apply(struct page_text *draft, const struct paper_kind *kind);
/* Does the line begin with a head of this member of kind->heads, or is it the beginning of one? */
bool        party_is_named(const struct paper_kind *kind, const struct yaml_node *party,
                           struct bytes line);
