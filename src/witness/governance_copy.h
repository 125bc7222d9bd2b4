/* What the members of a chain have decided, at one who follows it: a copy of their nodes' file
 * `governance`, executed here, with the policies and keys that come of it.
 *
 * Signatures say who decided what. At which size of the tree that was, which is what bounds keys,
 * only the nodes know: whoever does not follow a node of its own takes what so many members serve
 * alike that one of them is honest. One thread at a time; policies by any. */
#pragma once
#include "host/http_client.h"
#include "log/governance_file.h"
#include "log/policies.h"

enum { GOV_COPY_FETCH_MS = 20 * 1000 };

/* From one's own organisation's node, without final '/'. GZ_BUSY: no answer; GZ_CORRUPT: what it
 * serves does not follow. */
enum gz_err governance_copy_follow(struct governance_file *g, struct policies *p,
                                   struct http_client *http, const char *node);
/* From the members' nodes that the policy in force names. GZ_OK also where nothing new is sure. */
enum gz_err governance_copy_agree(struct governance_file *g, struct policies *p,
                                  struct http_client *http);
/* Follows another member's node: its news count only if enough members agree, else GZ_BUSY. */
enum gz_err governance_copy_confirm(struct governance_file *g, struct policies *p,
                                    struct http_client *http, const char *node);
