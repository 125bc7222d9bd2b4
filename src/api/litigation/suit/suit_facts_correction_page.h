/* Lists the facts of a suit that staff can correct, and applies their corrections
 * (data/api/pages/bank/facts.json). The values shown are always those that a new draft would
 * contain. */
#pragma once
#include "api/litigation/suit/suit_view.h"
#include "api/page_site.h"

/* Builds the suit's correctable facts as a new JSON object (API schema SuitFacts), with the
 * corrections that the user may make. */
enum gz_err suit_correctable_facts_json(const struct litigation_context *l,
                                        const struct page_call *call, struct suit_view *v,
                                        json_t **out);
/* Applies the correction to the suit's facts that the request describes, with its uploaded files.
 * *out is {"says"}, the message for the user. */
enum gz_err suit_facts_apply_correction(const struct litigation_context *l, struct page_call *call,
                                        const struct suit_view *v, json_t **out);
