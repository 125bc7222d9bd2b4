/* Chooses the chain node through which a bank or the courts' platform works: the first in its list
 * that answers and keeps up with the others. The organisation's own node is first in the list, so
 * work returns to it after it has recovered. All functions are thread-safe. */
#pragma once
#include "base/buf.h"

enum { NODES_MAX = 16, NODE_OWN = 0 };

struct spare_nodes {
    size_t      n;
    const char *urls[NODES_MAX - 1];
};
struct node_seen {
    bool     answers;
    uint64_t size; /* The size of the node's newest checkpoint that a quorum has signed, or 0. */
};

struct node_choice;
enum gz_err node_choice_new(const char *own, const struct spare_nodes *spare,
                            struct node_choice **out);
void        node_choice_free(struct node_choice **c);

size_t      node_choice_count(const struct node_choice *c);
const char *node_choice_url(const struct node_choice *c, size_t node);
size_t      node_choice_current(struct node_choice *c);
/* Returns the largest log size that any chain node has reported. */
uint64_t    node_choice_newest(struct node_choice *c);

/* Switches away from a chain node that did not answer a submission. The node can be chosen again
 * once it reports a larger log, which proves that it is working. */
void node_choice_note_failure(struct node_choice *c, size_t node);
/* Chooses the node to use, given the results of polling all nodes. `seen` has one entry per
 * node. */
void node_choice_note_survey(struct node_choice *c, const struct node_seen *seen);
