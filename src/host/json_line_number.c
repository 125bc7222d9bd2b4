#include "host/json_line_number.h"

#include "base/buf.h"
#include "base/text.h"
#include "core/json_tree.h"

static const struct json_node *find_json_child_by_key_or_index(const struct json_node *node,
                                                               struct bytes            name)
{
    uint64_t index = 0;
    if (node->kind != JSON_ARRAY) return json_tree_get(node, name);
    if (text_to_u64(name, UINT64_MAX, &index) != GZ_OK) return NULL;
    for (node = node->first; node != NULL && index > 0; index--) node = node->next;
    return node;
}

/* Returns the line number of a JSON node, or 0 if it is unknown. The parser leaves keys without
 * escapes pointing into `text`, so a key's address gives the line. An array element is located by
 * the key of its first field. */
static unsigned line_number_of_json_node(struct bytes text, const struct json_node *node)
{
    const uintptr_t name =
        (uintptr_t)(node->key.n == 0 && node->first != NULL ? node->first->key.p : node->key.p);
    unsigned line = 1;
    if (name < (uintptr_t)text.p || name >= (uintptr_t)text.p + text.n) return 0;
    for (size_t i = 0; i < name - (uintptr_t)text.p; i++) line += text.p[i] == '\n';
    return line;
}

unsigned json_field_line_number(struct bytes text, struct bytes member)
{
    static const struct json_limits limits = {.nodes_max = 1000 * 1000, .depth_max = 32};
    DEFER(buf_fini) struct buf      memory = {0};
    const struct json_node         *node;
    unsigned                        line = 0;
    if (buf_reserve(&memory, json_tree_memory(text.n, &limits)) != GZ_OK) return 0;
    struct arena arena = {.p = memory.p, .cap = memory.cap};
    if (json_tree_read_within(text, &limits, &arena, &node) != GZ_OK) return 0;
    while (member.n > 0) {
        const size_t end = bytes_find(member, '/');
        node = find_json_child_by_key_or_index(node, bytes_slice(member, 0, end));
        if (node == NULL) break;
        const unsigned own = line_number_of_json_node(text, node);
        if (own > 0) line = own;
        member = bytes_slice(member, end + (end < member.n), member.n);
    }
    return line;
}
