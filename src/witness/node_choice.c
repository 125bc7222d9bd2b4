#include "witness/node_choice.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "host/host.h"

struct node_choice {
    size_t          n;
    char           *urls[NODES_MAX];
    pthread_mutex_t lock; /* Protects the members below. */
    size_t          current;
    uint64_t        newest;
    /* For each chain node that has failed, the log size that it must report before it is used
     * again. */
    uint64_t        owed[NODES_MAX];
};

enum gz_err node_choice_new(const char *own, const struct spare_nodes *spare,
                            struct node_choice **out)
{
    struct node_choice *c = calloc(1, sizeof *c);
    if (c == NULL) return GZ_MEMORY;
    pthread_mutex_init(&c->lock, NULL);
    for (; c->n <= spare->n; c->n++) {
        c->urls[c->n] = strdup(c->n == NODE_OWN ? own : spare->urls[c->n - 1]);
        if (c->urls[c->n] != NULL) continue;
        node_choice_free(&c);
        return GZ_MEMORY;
    }
    *out = c;
    return GZ_OK;
}

void node_choice_free(struct node_choice **c)
{
    if (*c == NULL) return;
    for (size_t i = 0; i < (*c)->n; i++) free((*c)->urls[i]);
    pthread_mutex_destroy(&(*c)->lock);
    free(*c);
    *c = NULL;
}

size_t node_choice_count(const struct node_choice *c)
{
    return c->n;
}

const char *node_choice_url(const struct node_choice *c, size_t node)
{
    return c->urls[node];
}

size_t node_choice_current(struct node_choice *c)
{
    pthread_mutex_lock(&c->lock);
    const size_t current = c->current;
    pthread_mutex_unlock(&c->lock);
    return current;
}

uint64_t node_choice_newest(struct node_choice *c)
{
    pthread_mutex_lock(&c->lock);
    const uint64_t newest = c->newest;
    pthread_mutex_unlock(&c->lock);
    return newest;
}

static void switch_to_chain_node(struct node_choice *c, size_t node_index)
{
    if (node_index != c->current)
        log_line(LOG_INFO, "remote", "now using the node %s", c->urls[node_index]);
    c->current = node_index;
}

void node_choice_note_failure(struct node_choice *c, size_t node)
{
    pthread_mutex_lock(&c->lock);
    c->owed[node] = c->newest + 1;
    if (node == c->current) switch_to_chain_node(c, (node + 1) % c->n);
    pthread_mutex_unlock(&c->lock);
}

/* Switches to the first chain node that answers and is up to date. A node is up to date if its log
 * is as large as the largest seen in earlier polls. Sizes from the current poll are not compared,
 * because a busy chain grows between two nodes' answers. */
void node_choice_note_survey(struct node_choice *c, const struct node_seen *seen)
{
    pthread_mutex_lock(&c->lock);
    for (size_t i = 0; i < c->n; i++) {
        if (!seen[i].answers || seen[i].size < c->newest || seen[i].size < c->owed[i]) continue;
        switch_to_chain_node(c, i);
        break;
    }
    if (c->n > 1 && !seen[c->current].answers) switch_to_chain_node(c, (c->current + 1) % c->n);
    for (size_t i = 0; i < c->n; i++)
        if (seen[i].size > c->newest) c->newest = seen[i].size;
    pthread_mutex_unlock(&c->lock);
}
