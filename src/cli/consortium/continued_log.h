/* A log or chain that has ended, and from which another one goes on: with the same origin and the
 * same entries up to a checkpoint that has its quorum. */
#pragma once
#include <jansson.h>

#include "cli/consortium/log_sides.h"

struct continued_options {
    const char *genesis;
    size_t      folders_n;
    const char *folders[LOG_SIDES_MAX];
    uint64_t    at; /* 0: at the end of the first folder, which all witnesses must have cosigned */
    bool        is_compromised; /* keys of its policy were in other hands */
};
struct continued_log {
    struct log_sides       sides;
    const struct log_side *side; /* that has the closing checkpoint's tree */
    uint64_t               size;
    struct quorum_head     closing;
    bool                   is_compromised;
};
void        continued_log_fini(struct continued_log *l); /* for DEFER */
/* Says on standard error what is wrong: an empty log, no quorum at that size, or one behind it. */
enum gz_err continued_log_read(const struct continued_options *o, struct continued_log *out);
/* Entries of an organisation that any side has, and the new log will not. */
uint64_t    continued_log_count_left(const struct continued_log *l, struct bytes org);

/* New references, NULL without memory: the member `continues`; the organisations with their ranges
 * ended; the policy history, closed and followed by this policy. */
json_t *continued_log_json(const struct continued_log *l);
json_t *continued_log_rows(const struct continued_log *l);
json_t *continued_log_history(const struct continued_log *l, struct bytes policy);

/* What was signed up to the closing checkpoint goes into `log` of the folder that all members get.
 */
enum gz_err continued_log_export(const struct continued_log *l, const char *folder);
/* From there, or from the log's own folder or a mirror's, into a node's folder. */
enum gz_err continued_log_import(const char *folder, const struct genesis *g,
                                 const char *node_folder);
