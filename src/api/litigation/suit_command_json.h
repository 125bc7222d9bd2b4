/* Builds the JSON responses of the commands that list, show and draft suits, as new references. */
#pragma once
#include "app/litigation/correction/suit_changes_since_draft.h"
#include "app/litigation/filing/suit_gate.h"
#include "app/litigation/litigation_context.h"
#include "store/people/user_account.h"

/* Finds the current problems of a stored suit, such as changes to the loan since drafting.
 * GZ_ERASED: the loan's data were destroyed. */
enum gz_err suit_problems_read(const struct litigation_context *l, struct loaded_suit *s,
                               struct suit_gate *out);
/* Encodes an already loaded suit as JSON, without its documents. `problems` must come from
 * suit_problems_read. */
enum gz_err suit_with_problems_json(const struct litigation_context *l, struct loaded_suit *s,
                                    const struct suit_gate *problems, json_t **out);

enum gz_err suit_list_command_json(const struct litigation_context *l,
                                   const struct permission_request *permit, json_t **out);
enum gz_err suit_show_command_json(const struct litigation_context *l, struct bytes reference,
                                   bool with_documents, json_t **out, struct buf *why);
/* Returns {"suits": [...]} with the result of suit_show_command_json for each of 1 to
 * SHOWN_TOGETHER_MAX references, computed on all cores. If any suit fails, the call fails and *why
 * names the first. */
enum gz_err suit_show_many_command_json(const struct litigation_context *l,
                                        const json_t *references, bool with_documents, json_t **out,
                                        struct buf *why);
/* Runs the command that drafts suits for the loans that the request names. If the request has
 * "loans", a list of loan IDs, the response reports on each of them. The caller has checked access
 * to the named loans. If none is named, it drafts for all that `permit` lists. */
enum gz_err suit_draft_command_json(const struct litigation_context *l, const struct account *by,
                                    const struct permission_request *permit, const json_t *request,
                                    json_t **out, struct buf *why);
