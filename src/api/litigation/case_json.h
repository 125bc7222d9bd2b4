/* Suits as JSON: the answers of case_route.h. New references. */
#pragma once
#include "app/litigation/correction/suit_changes.h"
#include "app/litigation/litigation.h"
#include "store/people/account.h"

/* What is wrong with a stored suit today. */
struct case_check {
    struct suit_findings findings;
    struct suit_changes  changes; /* since its draft */
};
void        case_check_fini(struct case_check *c); /* for DEFER */
/* GZ_ERASED: the loan was destroyed by order. */
enum gz_err case_check_read(const struct litigation *l, struct loaded_suit *s,
                            struct case_check *out);
/* The answer of case_show_json, without papers, for a caller that has read the suit. */
enum gz_err case_checked_json(const struct litigation *l, struct loaded_suit *s,
                              const struct case_check *c, json_t **out);

enum gz_err case_list_json(const struct litigation *l, json_t **out);
enum gz_err case_show_json(const struct litigation *l, struct bytes reference, bool with_papers,
                           json_t **out, struct buf *why);
/* {"suits": [...]}: each of 1 to SHOWN_TOGETHER_MAX references as case_show_json has it, made on
 * all cores. If one cannot be shown, none is, and *why names the first such. */
enum gz_err case_show_many_json(const struct litigation *l, const json_t *references,
                                bool with_papers, json_t **out, struct buf *why);
/* As POST /control/cases; or "loans", a list of matters' handles, each of which is told of. */
enum gz_err case_draft_json(const struct litigation *l, const struct account *by,
                            const json_t *request, json_t **out, struct buf *why);
