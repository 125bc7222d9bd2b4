/* Lists all labels (printed captions such as 姓名) of a document type, including those whose value
 * OCR does not extract. */
#pragma once
#include "base/buf.h"
#include "host/yaml.h"

/* OCR may split a widely spaced label into at most this many pieces. */
enum { LABEL_CHARACTERS_MAX = 12 };

struct printed_label {
    struct bytes            text;
    /* The first field in the OCR rules that uses this printed label, and the list of values allowed
     * for that field. Either may be NULL. */
    const struct yaml_node *field, *choices;
    /* The party, payer or payee, that the label belongs to. It is an entry of the OCR rules' list
     * of party headings (分栏). */
    const struct yaml_node *party;
    /* The label without the payer or payee prefix: 户名 (account name) for 付款人户名 (payer's
     * account name). Empty if the label never has such a prefix. */
    struct bytes            bare_label;
    /* True for a bank slip's heading 付款人 (payer) or 收款人 (payee), in any spelling. */
    bool                    is_heading;
    /* True for a label, such as 户名 (account name), that a bank slip prints under "payer" or
     * "payee". */
    bool                    is_under_heading;
    bool is_combined; /* A heading and a label combined, such as 付款人户名 (payer's account name).
                       */
};
struct printed_labels {
    struct buf list;  /* Array of struct printed_label. */
    struct buf texts; /* Storage for the text of combined labels. */
};
void        printed_labels_fini(struct printed_labels *l);
/* Lists the labels of a document type. `kind` is that type's validated OCR rules, which must
 * outlive *out. *out must be zeroed. */
enum gz_err printed_labels_from_rules(const struct yaml_node *kind, struct printed_labels *out);

/* Returns the offset after the colon that follows a label ending at `at`, or 0 if there is none. A
 * bracketed remark may come between, as in "借款人（甲方）：". */
size_t offset_after_label_colon(struct bytes text, size_t at);
bool   text_starts_with_allowed_value(const struct yaml_node *choices, struct bytes text);
