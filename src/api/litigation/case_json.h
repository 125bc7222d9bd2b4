/* Suits as JSON: the answers of case_route.h. New references. */
#pragma once
#include "app/litigation/litigation.h"
#include "store/litigation/suit.h"
#include "store/people/account.h"

/* Who is sued, on which contract, for how much: {"contract_no","borrower","total","court"}.
 * GZ_ERASED: the loan was destroyed by order. */
enum gz_err case_brief_json(const struct litigation *l, const struct suit *s, json_t **out);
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
