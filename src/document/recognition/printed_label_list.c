#include "document/recognition/printed_label_list.h"

void printed_labels_fini(struct printed_labels *l)
{
    buf_fini(&l->list);
    buf_fini(&l->texts);
}

static const struct yaml_node *first_item_of_yaml_list(const struct yaml_node *map, const char *key)
{
    const struct yaml_node *list = yaml_get(map, key);
    return list == NULL ? NULL : list->first;
}

/* Adds a printed label to the list. If a label with the same text is already listed, that entry is
 * kept, and gets the new label's field if it has none. */
static enum gz_err printed_labels_add(struct printed_labels *l, struct printed_label label)
{
    struct printed_label *list = (struct printed_label *)(void *)l->list.p;
    for (size_t i = 0; i < l->list.n / sizeof *list; i++) {
        if (!bytes_eq(list[i].text, label.text)) continue;
        if (list[i].field == NULL) list[i].field = label.field, list[i].choices = label.choices;
        return GZ_OK;
    }
    return buf_add(&l->list, (struct bytes){(const uint8_t *)&label, sizeof label});
}

/* Adds every spelling of a bank slip's party heading, such as 付款人 (payer), as a label. Each is
 * added alone, and also joined to each label in `under`, as in 付款人户名 (payer's account
 * name). */
static enum gz_err add_payer_or_payee_headings_as_labels(struct printed_labels  *l,
                                                         const struct yaml_node *party,
                                                         const struct yaml_node *under)
{
    for (const struct yaml_node *head = party->first; head != NULL; head = head->next) {
        TRY(printed_labels_add(
            l, (struct printed_label){head->text, .party = party, .is_heading = true}));
        for (const struct yaml_node *own = under; own != NULL; own = own->next) {
            const struct bytes text = {l->texts.p + l->texts.n, head->text.n + own->text.n};
            TRY(buf_add(&l->texts, head->text));
            TRY(buf_add(&l->texts, own->text));
            TRY(printed_labels_add(l, (struct printed_label){text, .party = party,
                                                             .bare_label = own->text,
                                                             .is_combined = true}));
        }
    }
    return GZ_OK;
}

enum gz_err printed_labels_from_rules(const struct yaml_node *kind, struct printed_labels *out)
{
    const struct yaml_node *parties = first_item_of_yaml_list(kind, "分栏"),
                           *under = first_item_of_yaml_list(kind, "栏内标签");
    /* The text buffer is reserved once at its full size, because the labels point into it. */
    size_t size = 0;
    for (const struct yaml_node *party = parties; party != NULL; party = party->next)
        for (const struct yaml_node *head = party->first; head != NULL; head = head->next)
            for (const struct yaml_node *own = under; own != NULL; own = own->next)
                size += head->text.n + own->text.n;
    TRY(buf_reserve(&out->texts, size));
    for (const struct yaml_node *party = parties; party != NULL; party = party->next)
        TRY(add_payer_or_payee_headings_as_labels(out, party, under));
    for (const struct yaml_node *n = under; n != NULL; n = n->next)
        TRY(printed_labels_add(
            out, (struct printed_label){n->text, .bare_label = n->text, .is_under_heading = true}));
    for (const struct yaml_node *f = first_item_of_yaml_list(kind, "字段"); f != NULL; f = f->next)
        for (const struct yaml_node *n = first_item_of_yaml_list(f, "标签"); n != NULL; n = n->next)
            TRY(printed_labels_add(
                out, (struct printed_label){n->text, .field = f, .choices = yaml_get(f, "选项")}));
    for (const struct yaml_node *n = first_item_of_yaml_list(kind, "其他标签"); n != NULL;
         n = n->next)
        TRY(printed_labels_add(out, (struct printed_label){.text = n->text}));
    return GZ_OK;
}

size_t offset_after_label_colon(struct bytes text, size_t at)
{
    /* The longest bracketed remark between a label and its colon, in bytes. */
    enum { REMARK_MAX = 36 };
    const struct bytes rest = bytes_slice(text, at, text.n);
    if (bytes_starts(rest, bytes_str("（")) || bytes_starts(rest, BYTES_LIT("("))) {
        for (size_t i = at; i < text.n && i < at + REMARK_MAX; i++) {
            const struct bytes tail = bytes_slice(text, i, text.n);
            if (bytes_starts(tail, bytes_str("：")) || tail.p[0] == ':')
                return offset_after_label_colon(text, i);
        }
        return 0;
    }
    if (bytes_starts(rest, bytes_str("："))) return at + 3;
    return rest.n > 0 && rest.p[0] == ':' ? at + 1 : 0;
}

bool text_starts_with_allowed_value(const struct yaml_node *choices, struct bytes text)
{
    const struct yaml_node *n = choices->first;
    while (n != NULL && !bytes_starts(text, n->text)) n = n->next;
    return n != NULL;
}
