/* The setting node_url (the chain nodes' URLs), which both the bank and the court platform have. */
#pragma once
#include "host/config.h"
#include "witness/node_choice.h"

#define NODE_URL_ROW(more)                                                                         \
    {.name = "node_url",                                                                           \
     .type = CONFIG_SEVERAL,                                                                       \
     .max = NODES_MAX,                                                                             \
     .preset = "",                                                                                 \
     .sentence = "联盟链：节点地址，一个或多个。第一个是本机构的节点，其故障时改用其余的；" more}

static inline struct spare_nodes spare_nodes_of(const struct config *config)
{
    struct spare_nodes spare = {0};
    for (size_t i = 1; i < config_count(config, "node_url"); i++)
        spare.urls[spare.n++] = config_text_at(config, "node_url", i);
    return spare;
}
