/* All labels that a kind of paper has, of its fields or not, as one list. */
#pragma once
#include "base/buf.h"
#include "host/yaml.h"

enum { LABEL_CHARACTERS_MAX = 12 }; /* of one that is spread */

struct paper_label {
    struct bytes            text;
    const struct yaml_node *field, *choices; /* the first field that has it, or NULL */
    const struct yaml_node *party;           /* whose head it is or has: a member of 分栏 */
    struct bytes            own;             /* without a head; empty: it takes none */
    bool                    is_head;         /* 付款人 */
    bool                    is_under_head;   /* 户名 */
    bool                    is_headed;       /* 付款人户名 */
};
struct paper_labels {
    struct buf list;  /* of struct paper_label */
    struct buf texts; /* of those that are put together */
};
void        paper_labels_fini(struct paper_labels *l);
/* kind: its rules, without defects. They live longer than *out, which is {0} before. */
enum gz_err paper_labels_make(const struct yaml_node *kind, struct paper_labels *out);

/* "借款人（甲方）：" from behind 借款人 → behind the colon. 0: no colon follows. */
size_t paper_colon_end(struct bytes text, size_t at);
bool   paper_choice_begins(const struct yaml_node *choices, struct bytes text);
